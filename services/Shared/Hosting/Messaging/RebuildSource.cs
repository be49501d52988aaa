using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Gives <see cref="ProcessStateReader"/> the latest rebuild of a service, or null.</summary>
public sealed record RebuildSource(Func<RebuildProgress?> GetProgress);
