using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>The rules that hold for every change, whichever command asked for it.</summary>
internal static class ArticleVersioning
{
    /// <summary>Turns the article that a command wants into the one to store.</summary>
    /// <param name="current">The stored article; null for a new one.</param>
    /// <param name="wanted">The wanted article, see <see cref="StoredArticle.Unmask"/>.</param>
    /// <param name="site">The site's settings, for the URL.</param>
    /// <param name="now">The current time.</param>
    /// <param name="earlierText">The text before the last change, for a note that follows its correction.</param>
    /// <param name="command">The command, which knows the original of a translation.</param>
    public static StoredArticle Complete(
        StoredArticle? current,
        StoredArticle wanted,
        SiteOptions site,
        DateTimeOffset now,
        Article? earlierText = null,
        ArticleCommand? command = null
    )
    {
        if (command is not null)
            wanted = WaitingWriteRules.ApplyTakedowns(wanted, command, site, now);
        wanted = TranslationHold.Follow(current, wanted, command);
        wanted = TranslationKill.Inherit(current, wanted, command, now);
        wanted = wanted with
        {
            Article = TranslationRetraction.Inherit(current?.Article, wanted.Article, command?.OriginalState?.Article),
        };
        wanted = wanted with { Article = PlacedRecordings.AddUploads(wanted.Article, site.IsOwnUrl) };
        // The story that came with a former original is not this translation's any more.
        var isRelinked = current?.Article.TranslationOf is { } link && wanted.Article.TranslationOf?.Id != link.Id;
        if (isRelinked && StoryNames.IsGenerated(wanted.Article.Story))
            wanted = wanted with { Article = wanted.Article with { Story = null } };
        // No sender decides these, so their absence from a copy or an edit is no change.
        if (command is not ArticleCommand.FollowRecording)
            wanted = wanted with
            {
                Article = Playbacks.Set(wanted.Article, id => Playbacks.Find(current?.Article, id)),
            };
        if (wanted.Article.Status == ArticleStatus.Published && wanted.Article.UnpublishAt <= now)
            wanted = wanted with
            {
                Article = wanted.Article with { Status = ArticleStatus.Withdrawn, UnpublishAt = null },
            };
        // An embargo that must not end yet is judged as in its last moment.
        var releaseTime = KeepsEmbargo(current, wanted, command, now)
            ? wanted.Article.Embargo!.Value.AddTicks(-1)
            : now;
        // Whoever brings a story forward has not asked for that of its photos.
        if (wanted.Article.Status == ArticleStatus.Published && !(wanted.Article.Embargo > releaseTime))
            wanted = wanted with { Article = ArticlePictures.Remove(wanted.Article, picture => picture.Embargo > now) };
        var next = DateByRelease(current, SourceOrders.ApplyExpiry(wanted, now), releaseTime).Mask(releaseTime);
        string[] former = [.. current?.FormerPictures ?? [], .. command?.FormerPictures ?? []];
        var permitted = RestrictionRules.Apply(current?.Article, next.Article, command?.Original, former);
        next = next with { FormerPictures = RestrictionRules.ListFormerPictures(current, permitted) };
        var article = UpdateAddress(permitted, current?.Article, site) with
        {
            Version = current?.NextVersion ?? 1,
            Notes = CompleteNotes(current, next.Article, earlierText),
            Documents = LinkedDocument.FromIds(
                LinkedDocument.ListIds(next.Article.Body).Except(Playbacks.ListIds(next.Article))
            ),
        };
        next = next with { Article = article, Revision = (current?.Revision ?? 0) + 1 };
        next = TableIdentities.Assign(current, next);
        next = MarkPublication(current, current is null ? next : ChooseVersion(current, next, now), releaseTime);
        next = TranslationHold.Record(current, next, command, now);
        next = OmittedEmbargo.Record(current, next, command, site, now);
        next = WireStories.Record(next, command, now);
        if (current is null && command is ArticleCommand.Receive { Copy.Origin.IsFileImport: true })
            next = next with { IsFileImport = true };
        return NewerFields.Keep(current, ArticleTimelines.Record(current, next, now));
    }

    // Only a command that knows of all accepted writes ends an embargo by its time. A pin or an edit leaves that to the
    // timer, because a postponement may be on its way.
    private static bool KeepsEmbargo(
        StoredArticle? current,
        StoredArticle wanted,
        ArticleCommand? command,
        DateTimeOffset now
    )
    {
        if (wanted.Article.Embargo is not { } end || end > now || current?.IsPublic == true)
            return false;
        var isStanding = current is { IsUnderEmbargo: true } && current.Article.Embargo == end;
        var hasEarlierPlan = wanted.Plans.Any(plan => plan.Problem is null && plan.Time <= end);
        var isWithOriginal =
            command?.OriginalState is { IsUnderEmbargo: true } original && original.Article.Embargo <= end;
        return command switch
        {
            ArticleCommand.ApplyDue due => isStanding && (end > due.ClearUntil || hasEarlierPlan),
            ArticleCommand.Receive when isWithOriginal => true,
            ArticleCommand.Receive(var copy) => (command.Waiting.HasAny() || hasEarlierPlan)
                && (isStanding || end > copy.ReceivedAt),
            _ => isStanding,
        };
    }

    private static StoredArticle ChooseVersion(StoredArticle current, StoredArticle next, DateTimeOffset now)
    {
        var (before, after) = (current.Article, next.Article);
        var isSame = ArticleComparison.HasSameContent(before, after);
        // The version of a kill stays the last one, because the kill report reads its time, maker and reason.
        if (isSame || (after.Kill is not null && after.Kill == before.Kill))
            return next with
            {
                Article = isSame
                    ? ArticleComparison.TakeDecorationMarks(before, after)
                    : after with
                    {
                        Version = before.Version,
                    },
                LastPublic = current.LastPublic ?? FindReplacedText(current, after),
                ChangedBy = current.ChangedBy,
                ChangeNote = current.ChangeNote,
            };

        var changes = ArticleMerge.FindChanges(
            before,
            StoryNames.IsGenerated(after.Story) ? after with { Story = before.Story } : after
        );
        if (current.WasPublic && ArticleComparison.IsHousekeeping(before, after))
            after = after with { Updated = before.Updated, Refiled = changes.Count > 0 ? now : before.Refiled };
        else
            after = after with { Refiled = null };
        var isEdited =
            changes.Count > 0
            || (before.Updated, before.Embargo, before.Kill) != (after.Updated, after.Embargo, after.Kill);
        var isHidden = next.WasPublic && after.Status == ArticleStatus.Withdrawn;
        // Feed readers keep an entry deleted unless it is newer than its deletion mark (RFC 6721, section 3).
        var isBack =
            current is { WasPublic: true, IsPublic: false } && next.IsPublic && after.Updated <= current.StoredAt;
        return next with
        {
            Article = isBack ? after with { Updated = now } : after,
            StoredAt = now,
            Announced = false,
            ContentVersion = isEdited ? null : current.ContentVersion ?? before.Version,
            TextVersion =
                ArticleComparison.SaysTheSame(before, after) && after.Notes.All(note => before.Notes.Any(note.IsSameAs))
                    ? current.TextVersion
                    : after.Version,
            EarlierTextVersion = FindReplacedText(current, after)?.Version ?? current.EarlierTextVersion,
            LastPublic = isHidden
                ? current.LastPublic ?? (changes is [] or [ArticleMerge.Status] ? null : before)
                : null,
        };
    }

    // A scheduled article is dated by the moment at which it comes out, not by its arrival.
    private static StoredArticle DateByRelease(StoredArticle? current, StoredArticle next, DateTimeOffset now)
    {
        var article = next.Article;
        if (next.WasPublic || article is not { Status: ArticleStatus.Published, Kill: null })
            return next;
        if (!next.IsScheduled && !next.IsHeld(now))
            return next;
        var isOnTime =
            current is { Article.Status: ArticleStatus.Published } && current.Article.Embargo == article.Embargo;
        var release = isOnTime || next.IsHeld(now) ? article.Embargo ?? now : now;
        return next with { Article = article with { FirstPublished = release }, IsScheduled = true };
    }

    private static StoredArticle MarkPublication(StoredArticle? current, StoredArticle next, DateTimeOffset now)
    {
        var article = next.Article;
        if (article.Status != ArticleStatus.Published || next.IsHeld(now))
            return next with { FirstPublicVersion = next.FirstPublicVersion ?? 1 };
        // A first version that is replaced before it was announced has reached nobody.
        var isFirst =
            !next.WasPublic
            || (current is { Announced: false } && current.FirstPublicVersion == current.Article.Version);
        return next with
        {
            Article = next is { WasPublic: false, IsScheduled: true }
                ? article with
                {
                    Updated = article.FirstPublished,
                }
                : article,
            FirstPublicVersion = isFirst ? article.Version : next.FirstPublicVersion ?? 1,
            // Readers of the export follow the time of storing, so an article counts as stored when its embargo ends.
            StoredAt = next.StoredAt < article.Embargo || !next.WasPublic ? now : next.StoredAt,
        };
    }

    private static List<ArticleNote> CompleteNotes(StoredArticle? current, Article next, Article? earlierText)
    {
        var corrected = FindReplacedText(current, next) ?? earlierText;
        var changes = new Lazy<string?>(() =>
            corrected is null ? null : ArticleDifference.ShowChangedParagraphs(corrected, next)
        );
        return
        [
            .. next.Notes.Select(note =>
                current?.Article.Notes.Any(known =>
                    note.IsSameAs(known) || (note.Version, note.Time) == (known.Version, known.Time)
                ) == true
                    ? note with
                    {
                        Changes = note.ShowChanges == true ? note.Changes : null,
                    }
                    : note with
                    {
                        Version = current?.NextVersion ?? 1,
                        Changes = note.ShowChanges == true ? changes.Value : null,
                    }
            ),
        ];
    }

    // Only a text that readers had may be shown to them as the earlier one.
    private static Article? FindReplacedText(StoredArticle? current, Article next) =>
        current is { WasPublic: true }
        && (current.LastPublic ?? current.Article) is var shown
        && !CopySimilarity.HaveSameWords(shown, next)
            ? shown
            : null;

    /// <summary>The URL moves only with its parts: new slug rules or a new edition must not move the archive.</summary>
    public static Article UpdateAddress(Article next, Article? current, SiteOptions site)
    {
        return
            current is null
            || (next.Slug ?? next.Headline) != (current.Slug ?? current.Headline)
            || !next.Section.SequenceEqual(current.Section)
            || GetDay(next) != GetDay(current)
            || next.Language != current.Language
            ? ArticleAddress.Assign(next, site)
            : next with
            {
                Path = current.Path,
                Edition = current.Edition,
                SectionPath = current.SectionPath,
            };

        DateTime GetDay(Article article) => TimeZoneInfo.ConvertTime(article.FirstPublished, site.FindZone()).Date;
    }
}
