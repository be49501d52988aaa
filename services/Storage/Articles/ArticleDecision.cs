using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Copies;
using static Broadsheet.Storage.Articles.ArticleCommand;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Decides every change of an article, as a pure function. The rule of a command says only what the article should be.
/// <see cref="ArticleVersioning"/> then works out version, URL, dates and visibility, alike for all commands.
/// </summary>
internal static class ArticleDecision
{
    /// <summary>
    /// The article to store in place of <paramref name="current"/>; the same object if nothing changes. Status 404: the
    /// article, plan or proposal does not exist. 409: its state forbids the command. 412: it has changed meanwhile.
    /// </summary>
    public static Result<StoredArticle> Decide(
        StoredArticle? current,
        ArticleCommand command,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var links = site.GetAddresses().Links;
        if (!links.HasFormer || command is not (Receive or Edit))
            return DecideAsGiven(current, command, site, now);

        var updated = current is null ? null : ArticleRewrite.Apply(current, links.Update);
        var decided = DecideAsGiven(updated, ArticleRewrite.Apply(command, links.Update), site, now);
        return current is not null && ReferenceEquals(decided.Value, updated) ? current : decided;
    }

    private static Result<StoredArticle> DecideAsGiven(
        StoredArticle? current,
        ArticleCommand command,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        // Ingestion repeats a copy or an order until it has a receipt, so these two are ignored and not refused.
        if (current is not null && current.Article.IsErased())
            return command is Erase or Receive or Order ? current : DescribeErased(current);
        var taxonomy = site.GetTaxonomy();
        command = ArticleRewrite.Apply(command, taxonomy.Refile);
        if (command is Receive receive)
        {
            var received = RestrictionRules.KeepTiers(receive.Copy, current?.Article, command.Original);
            received = OmittedEmbargo.Keep(received, current, command.Waiting);
            command = receive with { Copy = WaitingWriteRules.Postpone(received, current, command.Waiting, now) };
        }
        if (current is null)
            return command switch
            {
                Receive({ Origin.Edit: { } edit } copy) => ArticleVersioning.Complete(
                    null,
                    EditedReleases.CreateArticle(copy, edit, now),
                    site,
                    now,
                    command: command
                ),
                Receive(var copy) => ArticleVersioning.Complete(
                    null,
                    ReceivedCopies.CreateArticle(copy, now),
                    site,
                    now,
                    command: command
                ),
                SplitOff(var copy) => ArticleVersioning.Complete(
                    null,
                    ReceivedCopies.CreateArticle(copy, now),
                    site,
                    now,
                    command: command
                ),
                Erase unknown => Tombstones.Create(null, unknown, now),
                _ => new Problem("There is no such article. GET /api/articles lists them.", 404),
            };
        if (command is Upgrade(var versions))
            return ArticleUpgrade.Apply(current, versions, site, now);
        if (command is MoveToEdition(var languages))
            return EditionMove.Apply(current, languages, site, now);
        if (command.ExpectedVersion is { } expected && !current.HasContentOf(expected))
            return DescribeOutdated(current, expected);
        if (command is Erase erase)
            return Tombstones.Create(current, erase, now);
        if (command is Edit or TakeProposal && current.Article.Kill is not null)
            return DescribeKilled(current);

        if (command is Refile)
            return ArticleRefiling.Apply(current, site, now);

        var before = ArticleRewrite.Apply(current.Unmask(), taxonomy.Refile);
        var ruled = ApplyRule(before, command, site, now);
        if (ruled.Value is not { } wanted)
            return ruled;
        if (ReferenceEquals(wanted, before))
            return current;
        if (TranslationHold.FindObjection(wanted, command) is { } objection)
            return objection;
        if (command is Receive or Edit or TakeProposal)
            wanted = ArticleSchedule.StopOverruled(before.Article, wanted, command is Edit({ MergesPlans: true }, _));
        return ArticleVersioning.Complete(current, wanted, site, now, (command as Edit)?.EarlierText, command);
    }

    /// <summary>The refusal of a text for a killed article.</summary>
    public static Problem DescribeKilled(StoredArticle killed) =>
        new Problem(
            $"Article {killed.Id} is killed, so this text would be shown nowhere. "
                + $"Revive it first: POST /api/articles/{killed.Id}/revive.",
            409
        ).WithCode("article.offSite");

    /// <summary>The refusal of a text for an erased article.</summary>
    public static Problem DescribeErased(StoredArticle erased) =>
        new($"The id {erased.Id} belongs to an article that was removed for good. Use another guid.", 409);

    private static Result<StoredArticle> ApplyRule(
        StoredArticle stored,
        ArticleCommand command,
        SiteOptions site,
        DateTimeOffset now
    ) =>
        command switch
        {
            Receive({ Origin.Edit: { } edit } copy) => stored.Article.Kill is null
                ? EditedReleases.Apply(stored, copy, edit, now)
                : ReceivedCopies.Apply(stored, copy with { Article = edit.Original }, site, now),
            Receive(var copy) => ReceivedCopies.Apply(stored, copy, site, now),
            Edit(var change, _) => OmittedEmbargo.FindObjection(stored, change)
                ?? ArticleEdits.Apply(stored, change, now),
            Order(var order) => ArticleOrders.Apply(stored, order, now),
            MovePlan(var id, var time) => ArticleSchedule.MovePlan(stored, id, time, now),
            CancelPlan(var id) => ArticleSchedule.CancelPlan(stored, id),
            TakeProposal(_, _, { } time) when time <= now => CopyProposals.TimePassed,
            TakeProposal(ListedProposal.DroppedEmbargoId, var by, var time) => OmittedEmbargo.Release(
                stored,
                by,
                time,
                now
            ),
            IgnoreProposal(ListedProposal.DroppedEmbargoId) => OmittedEmbargo.Decline(stored),
            TakeProposal(var id, var by, var time) => CopyProposals.Accept(stored, id, by, now, time),
            IgnoreProposal(var id) => CopyProposals.Ignore(stored, id),
            RemovePicture(var id, var by) => ArticleOrders.RemovePicture(stored, id, by),
            RemoveFile(var id) => ArticleOrders.RemoveFile(stored, id),
            LinkStory(var story) => stored.Change(
                stored.Article with
                {
                    Story = story,
                },
                null,
                "Linked to near copies or translations of the same report"
            ),
            FollowRecording(var id, var playback) => SetPlayback(stored, id, playback),
            HoldTranslation hold => TranslationHold.Apply(stored, hold),
            FollowRestriction follow => RestrictionRules.Follow(stored, follow),
            FollowRetraction follow => TranslationRetraction.Follow(stored, follow, now),
            FollowKill follow => TranslationKill.Follow(stored, follow.Source, now),
            FollowWithdrawal => TranslationWithdrawal.Follow(stored),
            DisplacePin(var place) => ArticleOrders.DisplacePin(stored, place),
            ApplyDue due => ArticleSchedule.ApplyDue(stored, due.ClearUntil, now),
            _ => throw new ArgumentException($"{command.GetType().Name} needs a new article.", nameof(command)),
        };

    private static StoredArticle SetPlayback(StoredArticle stored, string recordingId, Playback? playback)
    {
        var article = stored.Article;
        var changed = Playbacks.Set(article, id => id == recordingId ? playback : Playbacks.Find(article, id));
        return ReferenceEquals(changed, article)
            ? stored
            : stored.Change(changed, null, "The files of a video or audio recording have changed");
    }

    private static Problem DescribeOutdated(StoredArticle current, int expected) =>
        new(
            $"The article is at version {current.Article.Version} now, "
                + $"made by {current.ChangedBy ?? "the site itself"}; "
                + $"the change was made to version {expected}. Read the article again and repeat the change.",
            412
        )
        {
            Extensions = new Dictionary<string, object?>
            {
                ["version"] = current.Article.Version,
                ["by"] = current.ChangedBy,
                ["stored"] = current.StoredAt,
            },
        };
}
