using Broadsheet.Site.Newsletters;

namespace Broadsheet.Site.Members;

/// <summary>
/// The parameters that account pages pass on. None is a URL, so no link can redirect to another site.
/// </summary>
/// <param name="Language">Language of the edition.</param>
/// <param name="Article">Id of the article to return to.</param>
/// <param name="Next">The page that has asked for a sign-in, as its path below the account: <c>join</c>.</param>
public sealed record AccountVisit(string Language, string? Article = null, string? Next = null)
{
    /// <summary>The fragment of an article's URL that shows the thanks for a payment.</summary>
    public const string WelcomeId = "member-welcome";

    /// <summary>Id of the <see cref="MemberPlan"/> that the reader has chosen.</summary>
    public string? Plan { get; init; }

    /// <summary>Id of the record that the errand concerns, such as the comment to answer.</summary>
    public string? Item { get; init; }

    public string GetUrl(string path) =>
        $"{path}?language={Uri.EscapeDataString(Language)}"
        + (Article is null ? "" : "&article=" + Article)
        + (Next is null ? "" : "&next=" + Next)
        + (Plan is null ? "" : "&plan=" + Plan)
        + (Item is null ? "" : "&item=" + Item);

    /// <summary>The page to show after a sign-in or a checkout.</summary>
    public string GetDestination()
    {
        if (Next is not null)
            return (this with { Next = null }).GetUrl($"{AccountPaths.Root}/{Next}");
        return Article is null ? GetUrl(AccountPaths.Me) : "/articles/" + Article;
    }
}
