namespace Broadsheet.Contracts;

/// <summary>A gateway's request to Ingestion for tags to purge.</summary>
/// <param name="Process">Name of the gateway's process.</param>
/// <param name="Release">Hash of the program and the site's settings. All pages change when it does.</param>
/// <param name="Limit">Maximum number of tags.</param>
/// <param name="HasGap">Whether the gateway missed events, so that all pages need a purge.</param>
/// <param name="Outcome">Outcome of the last batch, if it is not reported yet.</param>
public sealed record PurgePoll(
    string Process,
    string Release,
    int Limit,
    bool HasGap = false,
    PurgeOutcome? Outcome = null
)
{
    /// <summary>Internal path to which it is posted.</summary>
    public const string Path = "/api/inner/purges";

    /// <summary>The tag of all pages.</summary>
    public const string AllPagesTag = "site";

    /// <summary>Whether the gateway has just started.</summary>
    public bool IsFirst { get; init; }

    /// <summary>Tags of the takedowns that the gateway has learnt of while the broker is down.</summary>
    public IReadOnlyList<string> Takedowns { get; init; } = [];
}
