namespace Broadsheet.Rendering.Models;

/// <summary>The search page.</summary>
internal sealed record SearchModel
{
    /// <summary>The words that were searched for.</summary>
    public required string Query { get; init; }

    /// <summary>The heading, the form and its filters. Required.</summary>
    public SafeHtml Form { get; init; }

    /// <summary>Ideas before a search, or the message that it found nothing or failed. Required.</summary>
    public SafeHtml Notice { get; init; }

    /// <summary>Authors, sections and topics that have the query as their name. <c>role</c> says which.</summary>
    public IReadOnlyList<AuthorModel> Lists { get; init; } = [];

    /// <summary>Such as “12 articles”.</summary>
    public string? Summary { get; init; }

    /// <summary>A corrected spelling.</summary>
    public SafeHtml Suggestion { get; init; }

    /// <summary>The results on this page.</summary>
    public IReadOnlyList<HitModel> Hits { get; init; } = [];

    /// <summary>Links to the previous and the next page. Required.</summary>
    public SafeHtml Pagination { get; init; }
}
