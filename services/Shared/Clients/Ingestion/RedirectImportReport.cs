namespace Broadsheet.Clients.Ingestion;

/// <summary>The outcome of an import of redirects.</summary>
public sealed record RedirectImportReport
{
    /// <summary>Number of new rules.</summary>
    public int Added { get; init; }

    /// <summary>Number of rules that got another target or status.</summary>
    public int Changed { get; init; }

    /// <summary>Number of rules that were left as they are.</summary>
    public int Unchanged { get; init; }

    /// <summary>Number of rules at the end for which time ran out. Send the same file again to store them.</summary>
    public int Remaining { get; init; }

    /// <summary>The rules that were not stored.</summary>
    public IReadOnlyList<RedirectNote> Rejected { get; init; } = [];

    /// <summary>Names in the header of a CSV file that mean nothing here.</summary>
    public IReadOnlyList<string> IgnoredColumns { get; init; } = [];

    /// <summary>Old URLs at which a live page answers. Only the first 200 rules of a file are checked.</summary>
    public IReadOnlyList<string> Shadowed { get; init; } = [];

    /// <summary>
    /// Whether the header of a CSV file was not understood, so that the order from, to, status applied.
    /// </summary>
    public bool IsReadByPosition { get; init; }
}
