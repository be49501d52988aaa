namespace Broadsheet.Contracts;

/// <summary>
/// The first picture of a restricted article is public. An empty entry in that place keeps the members' pictures from
/// moving up. Unlike a new field, it does so for release 0.4 too.
/// </summary>
public static class EmptyLead
{
    /// <summary>Whether an entry has nothing to show.</summary>
    public static bool Matches(Picture picture) => picture is { Address: null, MediaId: null, Caption: null };

    /// <summary>Whether the pictures of an article begin with an empty entry.</summary>
    public static bool IsIn(Article article) => article.Pictures is [var first, ..] && Matches(first);

    /// <summary>Keeps the place of a first picture that was dropped, if the article may be restricted.</summary>
    public static Article AddTo(Article article)
    {
        // An update or a translation need not name its restriction. Storage removes the entry from a free article.
        var mayBeRestricted =
            article.RestrictedTo is [_, ..]
            || article.TranslationOf is not null
            || article.Body.Contains(Paywall.Marker, StringComparison.Ordinal);
        return mayBeRestricted && article.Pictures.Count > 0
            ? article with
            {
                Pictures = [new(), .. article.Pictures],
            }
            : article;
    }
}
