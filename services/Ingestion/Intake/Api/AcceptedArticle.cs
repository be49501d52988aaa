namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>The answer for an accepted article or order.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Page">Permanent address that redirects to its page, once the page exists.</param>
/// <param name="Receipts">Address of its receipts, which show its progress.</param>
internal sealed record AcceptedArticle(string Id, string Page, string Receipts)
{
    /// <summary>
    /// Members of the current version that the sent article leaves out, and which are now empty. A changed section is
    /// listed too. To change single members, use <c>PATCH</c>.
    /// </summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>
    /// Members of the request that an article does not have, such as a misspelt one; the first 20.
    /// </summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>Why readers may not see the sent article, or not all of its pictures; null if they will.</summary>
    public string? Notice { get; init; }

    /// <summary>Id of the plan that the text becomes, if it is under embargo and the article is public.</summary>
    public string? Plan { get; init; }
}
