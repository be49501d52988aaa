using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Keeps restricted content from becoming public as the side effect of a change. It judges the outcome, so it covers
/// edits, copies, plans, proposals and kills alike.
/// </summary>
internal static class RestrictionRules
{
    private const int MaxFormerPictures = 1000;

    /// <summary>The wanted article with the restriction and the lead picture that it may have.</summary>
    /// <param name="current">The stored article; null for a new one.</param>
    /// <param name="wanted">The article that a command wants.</param>
    /// <param name="original">The article that it translates, if that is stored.</param>
    /// <param name="formerPictures">Media ids of members' pictures that either has lost.</param>
    public static Article Apply(Article? current, Article wanted, Article? original, string[] formerPictures)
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
        if (BodyPictures.Contains(next.Body, lead.Address) || RestrictedPictures.IsSame(lead, next.SharePicture))
            return next;
        var isForMembers =
            EmptyLead.IsIn(wanted)
            || (
                RestrictedPictures.FindIsHidden(current, lead)
                ?? RestrictedPictures.FindIsHidden(original, lead)
                ?? formerPictures.Contains(lead.MediaId)
            );
        return isForMembers ? EmptyLead.AddTo(next) : next;
    }

    /// <summary>The <see cref="StoredArticle.FormerPictures"/> after a change.</summary>
    public static IReadOnlyList<string>? ListFormerPictures(StoredArticle? current, Article next)
    {
        if (current is null || next.RestrictedTo is null)
            return null;
        var hidden = ListIds(current.Article).Except(ListIds(Paywall.Split(current.Article)));
        var former = (current.FormerPictures ?? [])
            .Union(hidden)
            .Except(ListIds(next))
            .TakeLast(MaxFormerPictures)
            .ToList();
        return former is [] ? null : former;

        static IEnumerable<string> ListIds(Article article) =>
            article.Pictures.Select(picture => picture.MediaId).OfType<string>();
    }

    /// <summary>Whether a change links an article to an original, whose restriction it then takes.</summary>
    public static bool IsNewTranslation(Article? current, Article next) =>
        next.TranslationOf is { } link && link.Id != current?.TranslationOf?.Id && current?.Kind != ArticleKind.Live;

    /// <summary>The command for the translations of an article; null unless it gets a new restriction.</summary>
    public static ArticleCommand.FollowRestriction? CreateCommand(
        Article? before,
        Article after,
        ArticleCommand? cause = null
    )
    {
        if (after.RestrictedTo is not { } levels || levels.SequenceEqual(before?.RestrictedTo ?? []))
            return null;
        var follow = new ArticleCommand.FollowRestriction(after.Id, before?.RestrictedTo ?? [], levels)
        {
            Original = after,
            RootId = (cause as ArticleCommand.FollowRestriction)?.RootId ?? after.Id,
        };
        // A caller may protect the translations in any section, but adds readers only in its own.
        var sections = cause?.Sections ?? (cause as ArticleCommand.Receive)?.Copy.Origin?.Sections;
        return IsNarrowing(follow) ? follow : follow with { Sections = sections };
    }

    /// <summary>Whether some readers lose their access.</summary>
    public static bool IsNarrowing(ArticleCommand.FollowRestriction command)
    {
        if (command.From is [])
            return true;
        if (command.To.Contains(AccessLevels.Members))
            return false;
        return command.To.Contains(AccessLevels.Paid)
            ? command.From.Contains(AccessLevels.Members)
            : command.From.Except(command.To).Any();
    }

    /// <summary>Whether a change restricts an article so that some readers lose their access.</summary>
    public static bool TakesReaders(Article before, Article after) =>
        CreateCommand(before, after) is { To: [_, ..] } command && IsNarrowing(command);

    /// <summary>Whether newer copies that name no readers have overtaken this restricted one.</summary>
    public static bool IsOvertaken(StoredArticle stored, ArticleReceived copy) =>
        copy.Article.RestrictedTo is [_, ..]
        && stored.Article.RestrictedTo is null
        && copy.Article.Id == stored.ShownId
        && copy.ReceivedAt < stored.Newest.ReceivedAt
        && !(stored.ReadersStated >= copy.ReceivedAt)
        && (!stored.IsKeptByDesk || copy.Origin is { IsDesk: true });

    /// <summary>Applies the restriction of such a copy, which the newer ones would have kept.</summary>
    public static StoredArticle ApplyOvertaken(StoredArticle stored, ArticleReceived copy, string by) =>
        IsOvertaken(stored, copy)
            ? stored.Change(
                stored.Article with
                {
                    RestrictedTo = copy.Article.RestrictedTo,
                },
                by,
                copy.Origin?.Note
            ) with
            {
                ReadersStated = copy.ReceivedAt,
            }
            : stored;

    /// <summary>The copy with the known tiers in place of an implied restriction, which cannot name any.</summary>
    public static ArticleReceived KeepTiers(ArticleReceived copy, Article? current, Article? original)
    {
        if (copy is not { Origin.IsRestrictionImplied: true, Article.RestrictedTo: { } implied })
            return copy;
        // An editor has chosen the readers in review.
        if (copy.Origin.Edit is { } edit && !implied.SequenceEqual(edit.Original.RestrictedTo ?? []))
            return copy;
        var known = current?.RestrictedTo ?? original?.RestrictedTo;
        return known is null || known.Contains(AccessLevels.Members)
            ? copy
            : copy with
            {
                Article = copy.Article with { RestrictedTo = known },
            };
    }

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
        if (sent.RestrictedTo is [_, ..] asked && after.RestrictedTo is { } kept && !kept.SequenceEqual(asked))
            yield return $"restrictedTo: stays {string.Join(", ", kept)}.";
        if (EmptyLead.IsIn(after) && !EmptyLead.IsIn(sent))
            yield return "pictures: the first one is for members, so the teaser has no lead picture. "
                + "To make it public, give it as sharePicture too.";
    }
}
