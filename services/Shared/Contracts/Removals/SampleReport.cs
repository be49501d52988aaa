namespace Broadsheet.Contracts;

/// <summary>The samples of a site: those that a removal would take, or those that it has taken.</summary>
public sealed record SampleReport
{
    /// <summary>Number of sample articles, without those in <see cref="Edited"/>.</summary>
    public int Articles { get; init; }

    /// <summary>Headlines by id of the samples that stay, because somebody has edited them.</summary>
    public IReadOnlyDictionary<string, string> Edited { get; init; } = new Dictionary<string, string>();

    /// <summary>Unchanged files of the sample publication, relative to its folder.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>
    /// Files of the sample publication that stay, because they were edited or an edited one names them.
    /// </summary>
    public IReadOnlyList<string> KeptFiles { get; init; } = [];

    /// <summary>Fields of an edited <c>publication.json</c> that still have the sample's values.</summary>
    public IReadOnlyList<string> SampleFields { get; init; } = [];

    /// <summary>Whether the site shows the name and pages of removed files until it is restarted.</summary>
    public bool NeedsRestart { get; init; }

    /// <summary>Services that have not confirmed the removal. It is complete only if there are none.</summary>
    public IReadOnlyList<string> WaitingFor { get; init; } = [];
}
