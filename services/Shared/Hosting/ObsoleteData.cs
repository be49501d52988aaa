namespace Broadsheet.Hosting;

/// <summary>
/// The files and collections of earlier releases that this process has found and does not use. They are no health
/// warning, because the site works, and an operator may keep them for a rollback.
/// </summary>
public sealed class ObsoleteData
{
    /// <summary>Their names; null until the process has looked.</summary>
    public IReadOnlyList<string>? Names { get; set; }
}
