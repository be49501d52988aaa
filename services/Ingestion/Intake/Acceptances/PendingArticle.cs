using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>A normalised article that is about to be accepted, with the fingerprint of its source's text.</summary>
internal sealed record PendingArticle(
    [property: JsonConverter(typeof(SplitArticleConverter))] Article Article,
    string? Fingerprint,
    CopyRank? Rank = null,
    CopyOrigin? Origin = null
) : ExtensibleRecord
{
    /// <summary>The reasons to ask a person before it is published, one sentence each.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];

    /// <summary>Says what its wait means for the embargo of the stored version; null if nothing.</summary>
    public string? HoldNotice { get; init; }

    /// <inheritdoc cref="Formats.Articles.ArticleDraft.SuggestedTime"/>
    public DateTimeOffset? SuggestedTime { get; init; }

    /// <summary>Content that was removed or changed, one sentence each.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    public IReadOnlyList<string> EditorNotes { get; init; } = [];

    /// <summary>Searches for the article that it may take back; null if it is no suspected kill.</summary>
    public IReadOnlyList<string>? KillSearches { get; init; }

    /// <summary>Whether its times are those of its arrival, because it came without any.</summary>
    public bool IsUndated { get; init; }

    /// <summary>Whether its restriction comes from another system's field, and so rejects no request.</summary>
    [JsonIgnore]
    public bool IsRestrictionImplied { get; init; }

    /// <summary>Whether an editor has published it in the newsroom.</summary>
    [JsonIgnore]
    public bool IsFromPerson { get; init; }

    /// <summary>The doubts and their effect, as people are told.</summary>
    public IReadOnlyList<string> ListReasons() => HoldNotice is null ? Doubts : [.. Doubts, HoldNotice];

    /// <summary>The origin as Storage gets it.</summary>
    public CopyOrigin? CompleteOrigin() =>
        IsUndated && !IsFromPerson ? (Origin ?? new()) with { HasAssumedDate = true } : Origin;

    /// <summary>The article with the changes that Storage will make among its own.</summary>
    public PendingArticle AddChanges(ChangeReport report) =>
        this with
        {
            Changes = [.. Changes, .. report.Changes ?? []],
        };

    /// <summary>The article with the section limit of its sender's key, which Storage enforces.</summary>
    public PendingArticle LimitTo(string? sections) =>
        sections is null ? this : this with { Origin = (Origin ?? new()) with { Sections = sections } };

    /// <summary>Notes that its request has <c>?import=true</c>.</summary>
    public PendingArticle MarkImport(HttpRequest request) =>
        bool.TryParse(request.Query["import"], out var isImport) && isImport
            ? this with
            {
                Origin = (Origin ?? new()) with { IsFileImport = true },
            }
            : this;
}
