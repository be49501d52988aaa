namespace Broadsheet.Contracts;

/// <summary>The values of an article's <c>state</c> in the API.</summary>
public static class ArticleStates
{
    public const string Published = "published";

    public const string Embargoed = "embargoed";

    public const string Withdrawn = "withdrawn";

    public const string Killed = "killed";

    /// <summary>The item waits for a person.</summary>
    public const string Review = "review";

    public const string Rejected = "rejected";

    /// <summary>A filter of lists: under embargo, or with a scheduled change.</summary>
    public const string Scheduled = "scheduled";
}
