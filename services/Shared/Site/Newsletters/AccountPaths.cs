namespace Broadsheet.Site.Newsletters;

/// <summary>
/// The URLs of Audience's pages for readers. No slug has an underscore, so they displace no section and no page.
/// </summary>
public static class AccountPaths
{
    public const string Root = "/_account";
    public const string Confirm = Root + "/confirm";
    public const string Manage = Root + "/manage";
    public const string Unsubscribe = Root + "/unsubscribe";
    public const string Export = Root + "/export";
    public const string Erase = Root + "/erase";
    public const string Issue = Root + "/issue";
    public const string Push = Root + "/push";
    public const string Reports = Root + "/reports";

    /// <summary>The account of the reader who is signed in. Others are asked to sign in.</summary>
    public const string Me = Root + "/me";

    /// <summary>Takes <c>language</c> and <c>article</c>, the id of the article to return to.</summary>
    public const string SignIn = Root + "/sign-in";

    /// <summary>Offers the tiers. Takes the same parameters as <see cref="SignIn"/>.</summary>
    public const string Join = Root + "/join";

    /// <summary>Offers to make a gift link. Takes the same parameters as <see cref="SignIn"/>.</summary>
    public const string Gift = Root + "/gift";

    /// <summary>A field of the sign-up form that people do not see. Bots fill it.</summary>
    public const string TrapField = "website";

    /// <summary>A link of a mail. Traces record the path of a request, but not the values of its query.</summary>
    public static string WithToken(string path, string token) => $"{path}?token={Uri.EscapeDataString(token)}";

    /// <summary>The link that ends one newsletter, or all of them for null.</summary>
    public static string GetUnsubscribePath(string token, string? newsletter) =>
        WithToken(Unsubscribe, token) + (newsletter is null ? "" : "&newsletter=" + Uri.EscapeDataString(newsletter));
}
