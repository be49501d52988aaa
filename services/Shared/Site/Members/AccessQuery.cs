namespace Broadsheet.Site.Members;

/// <summary>The gateway asks Audience what a credential opens. Exactly one of the two is set.</summary>
/// <param name="Session">The value of the <see cref="ReaderCookie"/>.</param>
/// <param name="Gift">The token of a gift link.</param>
public sealed record AccessQuery(string? Session, string? Gift)
{
    /// <summary>Audience's endpoint for a POST. It answers 200 with a <see cref="ReaderAccess"/>.</summary>
    public const string Path = "/audience/access";

    /// <summary>The parameter of an article's URL that has the token of a gift link.</summary>
    public const string GiftParameter = "gift";

    /// <summary>No session or token is longer.</summary>
    public const int MaxLength = 128;
}
