using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>The facts about a picture, and its master.</summary>
public sealed record NormalizedImage(Medium Medium, byte[] Master);
