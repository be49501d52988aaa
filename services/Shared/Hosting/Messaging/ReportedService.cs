namespace Broadsheet.Hosting.Messaging;

/// <summary>A service of this process that <see cref="ProcessReporter"/> reports.</summary>
/// <param name="Name">Name of the service.</param>
/// <param name="MaxLag">See <see cref="Contracts.ProcessReported.MaxLag"/>.</param>
public sealed record ReportedService(string Name, TimeSpan MaxLag);
