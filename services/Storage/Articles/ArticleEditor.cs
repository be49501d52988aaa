using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.Recordings.Conversions;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>Executes commands: reads the article, has the change decided, stores and announces it.</summary>
internal sealed partial class ArticleEditor(
    IArticleStore store,
    ArticleAnnouncer announcer,
    IBus bus,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<ArticleEditor> logger,
    PlaybackReader? playbacks = null,
    LostVersions? lostVersions = null,
    BusConnectionMonitor? connection = null
)
{
    // Far more than a site has editions.
    private const int MaxTranslations = 500;

    // Well below the time for which Ingestion waits for the response.
    private static readonly TimeSpan AnnounceTimeout = TimeSpan.FromSeconds(5);

    // Translations are restricted before their original, which must still be stored in time while the broker is down.
    private static readonly TimeSpan TranslationAnnounceTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The article with this id or copy, migrated if need be; null if there is none.</summary>
    public async Task<StoredArticle?> FindAsync(string id, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { } stored ? await UpgradeAsync(stored, cancellation) : null;

    /// <summary>Migrates an article of an earlier release. The sweep announces a version that this makes.</summary>
    public async ValueTask<StoredArticle> UpgradeAsync(StoredArticle stored, CancellationToken cancellation)
    {
        while (ArticleUpgrade.IsNeeded(stored))
        {
            var versions = await store.FindVersionsAsync(stored.Id, cancellation);
            stored = await SaveAsync(Decide(stored, new ArticleCommand.Upgrade(versions)).Value!, stored, cancellation)
                ?? versions[^1];
        }
        return stored;
    }

    /// <summary>Decides a command now, and stores nothing.</summary>
    public Result<StoredArticle> Decide(StoredArticle? current, ArticleCommand command)
    {
        var decision = SectionGuard.Check(
            current,
            command,
            ArticleDecision.Decide(current, command, site.Value, time.Now())
        );
        if (decision.Problem is { Status: StatusCodes.Status403Forbidden } && current is not null)
            Log.BeyondSections(logger, current.Id);
        return decision;
    }

    /// <summary>Decides a command that may make or change a translation, which depends on its original.</summary>
    public async ValueTask<Result<StoredArticle>> DecideAsync(
        StoredArticle? current,
        ArticleCommand command,
        CancellationToken cancellation
    )
    {
        var decision = Decide(current, command);
        if (decision.Value?.Article.TranslationOf is not { } link)
            return decision;
        var original = command.OriginalState ?? await store.FindAsync(link.Id, cancellation);
        return original is null ? decision : Decide(current, command.WithOriginal(original));
    }

    /// <summary>Executes a command. If another writer is first, it is decided again on the newer article.</summary>
    public async Task<Result<Transition>> ExecuteAsync(
        string id,
        ArticleCommand command,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var current = await FindAsync(id, cancellation);
            var decision = await DecideAsync(current, command, cancellation);
            if (!decision.Ok)
                return decision.Problem;
            if (ReferenceEquals(decision.Value, current))
                return new Transition(current, current);
            if (await SaveAsync(decision.Value, current, cancellation, command) is not { } saved)
                continue;
            var patience = command is ArticleCommand.FollowOriginal ? TranslationAnnounceTimeout : AnnounceTimeout;
            if (!saved.Announced)
                await AnnounceAsync(saved, current, patience, cancellation);
            return new Transition(current!, saved);
        }
    }

    /// <summary>Executes one of Storage's own commands. An article that refuses it is skipped.</summary>
    public async Task ExecuteOrSkipAsync(string id, ArticleCommand command, CancellationToken cancellation)
    {
        if (await ExecuteAsync(id, command, cancellation) is { Problem: { } refusal })
            Log.Skipped(logger, id, refusal.Detail);
    }

    /// <summary>Makes all changes of an article whose time has come, and returns it.</summary>
    /// <param name="stored">The article.</param>
    /// <param name="clearUntil">See <see cref="ArticleCommand.ApplyDue.ClearUntil"/>.</param>
    /// <param name="cancellation">Cancels the work.</param>
    public async Task<StoredArticle> ApplyDueAsync(
        StoredArticle stored,
        DateTimeOffset clearUntil,
        CancellationToken cancellation
    )
    {
        var command = new ArticleCommand.ApplyDue { ClearUntil = clearUntil };
        while (stored.Due <= time.Now().ToUnixTimeMilliseconds())
        {
            if ((await ExecuteAsync(stored.Id, command, cancellation)).Value is not var (before, after))
                break;
            stored = after;
            if (ReferenceEquals(before, after))
                break;
        }
        return stored;
    }

    /// <summary>Stores a decision, unannounced. Returns null if another writer was first.</summary>
    public async Task<StoredArticle?> SaveAsync(
        StoredArticle next,
        StoredArticle? current,
        CancellationToken cancellation,
        ArticleCommand? cause = null
    )
    {
        if (current is null && lostVersions is not null)
            next = lostVersions.Skip(next);
        next = ChangeIds.Record(current, next, cause);
        // Only with a new version, because the other services would not learn of a change without one.
        if (playbacks is not null && next.Article.Version != current?.Article.Version)
            next = next with { Article = await playbacks.AddToAsync(next.Article, cancellation) };
        if (next.Article.Body != current?.Article.Body && (current is not null || next.Bands.Count == 0))
            next = next with { Bands = TextSignature.FromArticle(next.Article).GetBands() };
        // First, so that a crash in between leaves no translation on its way out.
        if (current is not null && TranslationHold.Create(current, next, time.Now()) is { } hold)
            await HoldTranslationsAsync(next.Id, hold, cancellation);
        // Also first, so that a crash in between leaves no translation with more readers than its original.
        var follow = RestrictionRules.CreateCommand(current?.Article, next.Article, cause);
        if (follow is not null && RestrictionRules.IsNarrowing(follow))
            await ChangeTranslationsAsync(follow, cancellation);
        // Likewise, it leaves no translation that still makes a retracted or withdrawn claim.
        var retraction = TranslationRetraction.CreateCommand(current?.Article, next.Article, cause);
        if (retraction is { From: null })
            await ChangeTranslationsAsync(retraction, cancellation);
        if (TranslationWithdrawal.CreateCommand(current, next, cause) is { } withdrawal)
            await ChangeTranslationsAsync(withdrawal, cancellation);
        if (!await store.SaveAsync(next, current, cancellation))
            return null;
        foreach (var plan in current is null ? [] : ChangeEffects.FindStoppedPlans(current, next))
            Log.PlanStopped(logger, plan.Id, next.Id, plan.Problem);
        if (current is { IsKeptByDesk: true, StatusBeforeOrder: null } && next.StatusBeforeOrder is not null)
            Log.WithdrawnBySource(logger, next.Id);
        // For added readers, and for translations that were stored meanwhile. It must finish if the sender goes away.
        if (follow is not null)
            await ChangeTranslationsAsync(follow, CancellationToken.None);
        if (retraction is not null)
            await ChangeTranslationsAsync(retraction, CancellationToken.None);
        return next;
    }

    /// <summary>Updates a new translation whose original was stored, restricted or retracted at that moment.</summary>
    public async Task<StoredArticle> FollowOriginalAsync(
        StoredArticle translation,
        bool inheritsReaders,
        CancellationToken cancellation
    )
    {
        if (await store.FindAsync(translation.Article.TranslationOf!.Id, cancellation) is not { } original)
            return translation;
        ArticleCommand?[] commands =
        [
            inheritsReaders ? RestrictionRules.CreateCommand(null, original.Article) : null,
            TranslationRetraction.CreateCommand(null, original.Article),
        ];
        foreach (var command in commands.OfType<ArticleCommand>())
            translation = (await ExecuteAsync(translation.Id, command, cancellation)).Value?.After ?? translation;
        return translation;
    }

    // Leaves the root out, because articles may name each other as their originals.
    private async Task ChangeTranslationsAsync(ArticleCommand.FollowOriginal follow, CancellationToken cancellation)
    {
        var translations = await ListTranslationsAsync(follow.OriginalId, cancellation);
        var others = translations.Where(translation => translation.Id != follow.RootId);
        await Task.WhenAll(others.Select(translation => ExecuteOrSkipAsync(translation.Id, follow, cancellation)));
    }

    /// <summary>The articles that name this one as their original.</summary>
    public Task<IReadOnlyList<StoredArticle>> ListTranslationsAsync(string id, CancellationToken cancellation)
    {
        var key = FilterKey.ForTerms(["original:" + id])[0];
        var newest = new ListPosition(DateTimeOffset.MaxValue, "", IsNewestFirst: true);
        return store.FilterIndex.ListAsync(key, newest, MaxTranslations, cancellation);
    }

    // Writes to the store itself, because articles may name each other as their originals. Readers have none of these
    // translations, so their announcement can wait for the sweep.
    private async Task HoldTranslationsAsync(string id, ArticleCommand hold, CancellationToken cancellation)
    {
        foreach (var listed in await ListTranslationsAsync(id, cancellation))
        {
            var current = listed.Id == id ? null : listed;
            while (
                current?.Article.TranslationOf?.Id == id
                && Decide(current, hold).Value is { } held
                && !ReferenceEquals(held, current)
                && !await store.SaveAsync(held, current, cancellation)
            )
                current = await store.FindAsync(listed.Id, cancellation);
        }
    }

    /// <summary>Announces a version if the bus takes it in time. Otherwise the sweep does.</summary>
    public Task TryAnnounceAsync(StoredArticle saved, StoredArticle? before, CancellationToken cancellation) =>
        AnnounceAsync(saved, before, AnnounceTimeout, cancellation);

    // The change is stored, so its sender must not be told of a failure. The sweep repeats the announcement.
    private async Task AnnounceAsync(
        StoredArticle saved,
        StoredArticle? before,
        TimeSpan patience,
        CancellationToken cancellation
    )
    {
        // Waiting for a broker that is known to be down would delay the next takedown.
        if (connection?.IsConnected == false)
            return;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(patience);
        try
        {
            await announcer.AnnounceAsync(saved, timeout.Token, before);
            await bus.PublishCancellableAsync(saved.ToReceipt(), timeout.Token);
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            Log.NotAnnounced(logger, saved.Id, exception);
        }
    }

    /// <summary>An article before and after a command.</summary>
    public sealed record Transition(StoredArticle Before, StoredArticle After);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Refused a change of article {Id} beyond its key's sections"
        )]
        public static partial void BeyondSections(ILogger logger, string id);

        [LoggerMessage(Level = LogLevel.Information, Message = "Left article {Id} as it is: {Reason}")]
        public static partial void Skipped(ILogger logger, string id, string reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Stopped plan {Plan} of article {Id}: {Reason}")]
        public static partial void PlanStopped(ILogger logger, string plan, string id, string? reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Withdrew article {Id}, which the desk had edited, by order of its source"
        )]
        public static partial void WithdrawnBySource(ILogger logger, string id);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Stored article {Id} but could not announce it; trying again"
        )]
        public static partial void NotAnnounced(ILogger logger, string id, Exception exception);
    }
}
