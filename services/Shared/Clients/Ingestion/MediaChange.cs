using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A change of a file in the media library. It sets all texts, also an alt that is null.</summary>
public sealed record MediaChange(string Caption, string Credit, string? Alt, string Keywords, string Rights)
{
    /// <summary>Whether <see cref="RightsEnd"/> is set, because null removes the end.</summary>
    public bool SetsRightsEnd { get; init; }

    public DateTimeOffset? RightsEnd { get; init; }

    /// <summary>The new focal point; null if it stays.</summary>
    public FocalPoint? Focus { get; init; }

    internal Dictionary<string, object?> ToPatch()
    {
        var patch = new Dictionary<string, object?>
        {
            ["caption"] = Caption,
            ["credit"] = Credit,
            ["alt"] = Alt,
            ["keywords"] = Keywords,
            ["rights"] = Rights,
        };
        if (SetsRightsEnd)
            patch["rightsEnd"] = RightsEnd;
        if (Focus is not null)
            patch["focus"] = Focus;
        return patch;
    }
}
