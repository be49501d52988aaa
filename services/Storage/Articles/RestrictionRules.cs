using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Keeps restricted content from becoming public as the side effect of a change. It judges the outcome, so it covers
/// edits, copies, plans, proposals and kills alike.
/// </summary>
internal static class RestrictionRules
{
    /// <summary>The wanted article with the restriction and the lead picture that it may have.</summary>
    /// <param name="current">The stored article; null for a new one.</param>
    /// <param name="wanted">The article that a command wants.</param>
    /// <param name="original">The article that it translates, if that is stored.</param>
    public static Article Apply(Article? current, Article wanted, Article? original)
    {
        var inherited = IsNewTranslation(current, wanted) ? original?.RestrictedTo : null;
        // A source or a program that knows nothing of the paywall must not lift it by sending the article again.
        var levels = wanted.RestrictedTo ?? current?.RestrictedTo ?? inherited;
        var next = wanted with
        {
            RestrictedTo = levels is [] ? null : levels,
            Pictures = EmptyLead.IsIn(wanted) ? [.. wanted.Pictures.Skip(1)] : wanted.Pictures,
        };
        if (next is not { RestrictedTo: not null, Pictures: [var lead, ..] })
            return next;
        // Its place in the text decides, or an editor has chosen it for the public.
        if (BodyPictures.Contains(next.Body, lead.Address) || IsSame(lead, next.SharePicture))
            return next;
        var isForMembers =
            EmptyLead.IsIn(wanted) || (FindIsHidden(current, lead) ?? FindIsHidden(original, lead) ?? false);
        return isForMembers ? EmptyLead.AddTo(next) : next;
    }

    /// <summary>Whether a change links an article to an original, whose restriction it then takes.</summary>
    public static bool IsNewTranslation(Article? current, Article next) =>
        next.TranslationOf is { } link && link.Id != current?.TranslationOf?.Id && current?.Kind != ArticleKind.Live;

    /// <summary>The command for the translations of an article; null unless it gets a new restriction.</summary>
    public static ArticleCommand.FollowRestriction? CreateCommand(Article? before, Article after) =>
        after.RestrictedTo is { } levels && !levels.SequenceEqual(before?.RestrictedTo ?? [])
            ? new(after.Id, before?.RestrictedTo ?? [], levels)
            : null;

    /// <summary>Restricts a translation, unless somebody has given it other readers than its original had.</summary>
    public static StoredArticle Follow(StoredArticle stored, ArticleCommand.FollowRestriction command)
    {
        var article = stored.Article;
        var follows =
            article.TranslationOf?.Id == command.OriginalId
            && article.Kind != ArticleKind.Live
            && command.From.SequenceEqual(article.RestrictedTo ?? []);
        return follows
            ? stored.Change(article with { RestrictedTo = command.To }, null, "Restricted with its original")
            : stored;
    }

    /// <summary>Tells the sender of an article what these rules have changed, one sentence each.</summary>
    public static IEnumerable<string> Describe(Article? before, Article after, Article sent)
    {
        if ((before?.RestrictedTo ?? sent.RestrictedTo) is null && after.RestrictedTo is { } levels)
            yield return $"restrictedTo: set to {string.Join(", ", levels)}, as in its original. "
                + "Send an empty list to make the translation free.";
        if (EmptyLead.IsIn(after) && !EmptyLead.IsIn(sent))
            yield return "pictures: the first one is for members, so the teaser has no lead picture. "
                + "To make it public, give it as sharePicture too.";
    }

    // Null if the article is free or does not have the picture.
    private static bool? FindIsHidden(Article? article, Picture picture) =>
        article?.RestrictedTo is not null && article.Pictures.Any(other => IsSame(picture, other))
            ? !Paywall.Split(article).Pictures.Any(other => IsSame(picture, other))
            : null;

    private static bool IsSame(Picture picture, Picture? other) =>
        (picture.MediaId is not null && picture.MediaId == other?.MediaId)
        || (picture.Address is not null && picture.Address == other?.Address)
        || (picture is { MediaId: null, Address: null } && picture.Caption == other?.Caption);
}
