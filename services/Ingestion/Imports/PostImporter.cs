using System.Globalization;
using System.Text.Json;
using Broadsheet.Clients.Newsroom;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Turns posts into articles, items in review and drafts. A repetition leaves alone whatever somebody has edited,
/// decided, deleted or killed since.
/// </summary>
internal sealed class PostImporter(
    ArticleIntake intake,
    IAcceptanceStore acceptances,
    DocumentCollection<ReviewItem> reviews,
    DocumentCollection<ImportedItem> imported,
    NewsroomClient newsroom,
    IOptions<SiteOptions> site
)
{
    // A fingerprint ends with the version that the import wrote. Any higher version is somebody's change.
    private const string VersionMark = " import ";

    /// <summary>Imports posts, or only decides. Returns the last article that readers will get, if any.</summary>
    public async Task<Article?> ImportAsync(
        ImportJob job,
        IReadOnlyList<ImportPost> posts,
        ImportTally tally,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        if (posts.Count == 0)
            return null;
        var ids = posts.Select(post => post.Article.Id).ToList();
        var receipts = (await acceptances.ListReceiptsAsync(ids, cancellation)).ToDictionary(known => known.Id);
        var items = (await reviews.ListAsync(new(ReviewItem.ById.In(ids)), cancellation)).ToDictionary(item => item.Id);
        var (pending, drafts) = (new List<PendingArticle>(), new List<ImportPost>());
        foreach (var post in posts)
        {
            var (known, item) = (receipts.GetValueOrDefault(post.Article.Id), items.GetValueOrDefault(post.Article.Id));
            if (item?.Pending is { } held && !SectionLimit.Includes(job.Order.Sections, held.Article))
                tally.Skip(
                    post,
                    new Finding("import.otherSection", "Its guid belongs to an item outside the sections of this key.")
                );
            else if (post.IsDraft() && known is null && item is null)
                drafts.Add(post);
            else if (Decide(job, post, known, item, tally) is { } article)
                pending.Add(article);
        }
        if (isDryRun)
            return null;
        await SendDraftsAsync(drafts, tally, cancellation);
        await intake.AcceptAsync(pending, cancellation);
        return pending.FindLast(one => one.Doubts.Count == 0 && one.Article.Embargo is null)?.Article;
    }

    /// <summary>The posts without those whose articles were erased here, and can never return.</summary>
    public async Task<IEnumerable<ImportPost>> ExceptErasedAsync(List<ImportPost> posts, CancellationToken cancellation)
    {
        if (posts.Count == 0)
            return posts;
        var receipts = await acceptances.ListReceiptsAsync(posts.ConvertAll(post => post.Article.Id), cancellation);
        var erased = receipts.Where(known => known.Version == Erasure.Version).Select(known => known.Id);
        return posts.ExceptBy(erased, post => post.Article.Id);
    }

    private PendingArticle? Decide(
        ImportJob job,
        ImportPost post,
        ReceiptState? known,
        ReviewItem? item,
        ImportTally tally
    )
    {
        var hash = Fingerprint.Compute(post.Article, post.IsUndated);
        var (knownHash, knownVersion) = ParseFingerprint(known?.Fingerprint ?? item?.Pending?.Fingerprint);
        if (knownHash is not null && ListFormerHashes(post).Contains(knownHash))
            hash = knownHash;
        var isOpen = post.Target == ImportTarget.Article;
        if (known is null && (item is null || item.State == ReviewItem.Waiting && (isOpen || hash != knownHash)))
        {
            if (item is null)
                tally.Added++;
            else
                tally.Updated++;
            return Create(job, post, hash, version: 1);
        }
        // MongoDB takes the acceptance first and its fingerprint second, and this job was interrupted in between.
        if (
            isOpen
            && known is { Fingerprint: null, Received: null, Version: <= 1 }
            && !(known.Stored < job.Status.Started)
        )
        {
            tally.Added++;
            return Create(job, post, hash, version: 1);
        }
        var isEdited = known?.Version > knownVersion || known?.PartOf is not null;
        var isChangedHere = isEdited || item?.State == ReviewItem.Released;
        // This job stored it, and was interrupted before it could say so.
        if (hash == knownHash && (known?.Received ?? item?.Since) >= job.Status.Started)
            tally.Added++;
        else if (hash == knownHash && (isOpen || item is not null))
            tally.Skipped++;
        else if (known is null)
            tally.Skip(post, new Finding("import.rejectedHere", "It was rejected in review here."));
        else if (job.IsRetry && !isEdited && item is { State: ReviewItem.Released, ReleasedTo: { } readers })
        {
            tally.Updated++;
            var released = post with
            {
                Target = ImportTarget.Article,
                Article = post.Article with { RestrictedTo = readers is [] ? null : readers },
            };
            return Create(job, released, hash, knownVersion + 1);
        }
        else if (isChangedHere && job.IsRetry)
            tally.SkipWithoutMedia(post);
        else if (isChangedHere)
            tally.Skip(
                post,
                new Finding(
                    "import.editedHere",
                    "It was edited, refiled, released or taken down here. This site's version stays."
                )
            );
        else if (!isOpen)
            tally.Skip(
                post,
                new Finding(
                    "import.articleHere",
                    "It is not public in this export, but this site has it as an article. Check that."
                )
            );
        else
        {
            tally.Updated++;
            return Create(job, post, hash, knownVersion + 1);
        }
        return null;
    }

    // A post that was imported under a trial address has not changed just because its links have followed the site.
    private IEnumerable<string> ListFormerHashes(ImportPost post)
    {
        var addresses = site.Value.GetAddresses();
        return addresses
            .AllFormer.Select(former => new OwnLinks(former, [addresses.Report.Address]).Update(post.Article))
            .Select(article => Fingerprint.Compute(article, post.IsUndated));
    }

    private static PendingArticle Create(ImportJob job, ImportPost post, string hash, int version) =>
        new(
            post.Article with
            {
                ImportedVersion = version,
            },
            string.Create(CultureInfo.InvariantCulture, $"{hash}{VersionMark}{version}"),
            Origin: new()
            {
                By = job.Order.By,
                Note = $"Imported from {job.Status.Format}.",
                IsDesk = true,
                Sections = job.Order.Sections,
            }
        )
        {
            Doubts = post.Target == ImportTarget.Article ? [] : [post.Reason!],
            IsUndated = post.IsUndated,
        };

    // An earlier release imported posts without the mark, as their first version.
    private static (string? Hash, int Version) ParseFingerprint(string? fingerprint) =>
        fingerprint?.Split(VersionMark) is [var hash, var version]
            ? (hash, int.Parse(version, CultureInfo.InvariantCulture))
            : (fingerprint, 1);

    private async Task SendDraftsAsync(List<ImportPost> posts, ImportTally tally, CancellationToken cancellation)
    {
        if (posts.Count == 0)
            return;
        var sent = await imported.ListAsync(new(ImportedItem.ById.In(posts.Select(GetDraftId))), cancellation);
        var sentById = sent.ToDictionary(item => item.Id);
        var due = posts.FindAll(post => FindSent(post) is not { } known || post.MissingMedia < known.MissingMedia);
        if (due.Count > 0)
        {
            var drafts = due.ConvertAll(post => ToDraft(post) with { IsReplacement = FindSent(post) is not null });
            if (await newsroom.ImportDraftsAsync(drafts, cancellation) is { } problem)
                throw new OutageException(problem);
            await Task.WhenAll(due.Select(RememberAsync));
            due.FindAll(post => FindSent(post) is not null).ForEach(tally.NoteLateMedia);
        }
        tally.Added += posts.Count - sent.Count;
        tally.Skipped += sent.Count;

        ImportedItem? FindSent(ImportPost post) => sentById.GetValueOrDefault(GetDraftId(post));

        Task RememberAsync(ImportPost post) =>
            imported.SetAsync(new(GetDraftId(post)) { MissingMedia = post.CountMissingMedia() }, cancellation);
    }

    private static string GetDraftId(ImportPost post) => "import-" + post.Article.Id;

    private static DraftImport ToDraft(ImportPost post) =>
        new(
            GetDraftId(post),
            JsonSerializer.Serialize(
                ArticleDocument.FromArticle(post.Article) with
                {
                    Source = null,
                },
                JsonDefaults.Options
            ),
            post.Article.Bylines is [var first, ..] ? first.Name : null,
            post.Article.Updated,
            post.Target == ImportTarget.Bin
        );
}
