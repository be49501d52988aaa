using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Content.Articles;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Sends the desk's changes to Storage, and responds when they are stored.</summary>
internal sealed class ArticleEditSender(
    StorageClient storage,
    PictureAttacher pictures,
    RenderingProbe rendering,
    RestrictionCheck restrictions,
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> options,
    TimeProvider time
)
{
    private const int MaxAttempts = 10;

    /// <summary>Changes single fields, now or at a time.</summary>
    public Task<IResult> PatchAsync(string id, HttpRequest request, EditRequest patch) =>
        SendAsync(id, request, (article, changes) =>
            ArticlePatch
                .Apply(article, patch.Patch, site.Value, time.Now(), changes)
                .Then<ArticleEdit>(edit =>
                    edit with
                    {
                        Note = patch.Note,
                        Time = patch.Time,
                        MergesPlans = patch.MergesPlans,
                        Replaces = patch.Replaces,
                        ChangeId = patch.ChangeId,
                    }
                )
        );

    /// <summary>Replaces the article as a whole.</summary>
    public Task<IResult> ReplaceAsync(string id, HttpRequest request, ArticleRequest sent) =>
        SendAsync(
            id,
            request,
            (article, changes) =>
                ArticleNotes.CheckReason(sent.Note)
                ?? ArticlePatch
                    .Replace(article, sent, site.Value, time.Now(), changes)
                    .Then<ArticleEdit>(edit => edit with { Note = sent.Note }),
            sent
        );

    /// <summary>Adds a note for readers.</summary>
    public Task<IResult> AddNoteAsync(string id, HttpRequest request, NoteRequest note) =>
        SendAsync(id, request, (article, _) => PlainText.ToLine(note.Text) is null
                ? new Problem("text: say in a sentence what changed.")
                : new ArticleEdit
                {
                    Version = article.Version,
                    Article = article with { Notes = ArticleNotes.Add(article, [note], time.Now()) },
                    Fields = ["notes"],
                    Note = note.Kind.ToString(),
                });

    // Without If-Match, the change is made again if another version was stored meanwhile.
    private async Task<IResult> SendAsync(
        string id,
        HttpRequest request,
        Func<Article, List<string>, Result<ArticleEdit>> change,
        ArticleRequest? whole = null
    )
    {
        var cancellation = request.HttpContext.RequestAborted;
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return EntityVersion.Unreadable.ToHttpResult();
        for (var attempt = 1; ; attempt++)
        {
            var current = await storage.FindSettledStateAsync(id, cancellation);
            var changes = new List<string>();
            var edit = current.Then(state =>
                EntityVersion.CheckAbsent(request)
                ?? ReadingBudget.Run(options.Value.ReadingBudget, () => change(state.Article, changes))
            );
            if (!edit.Ok)
                return edit.Problem.ToHttpResult();
            // An edit cannot wait in review, so an implied restriction holds even if no reader can pass it yet.
            var isImplied = whole is not null && ImpliedRestriction.Find(whole) is not null;
            var accepted = isImplied ? edit.Value.Article : current.Value!.Article;
            if (await restrictions.FindProblemAsync(edit.Value.Article, accepted) is { } unkept)
                return ResponseRedactor.RedactProblem(request, unkept).ToHttpResult();
            var edited = await StoreAsync(
                current.Value!.Article,
                edit.Value with
                {
                    Version = expected > 0 ? expected : edit.Value.Version,
                    By = RequestActor.GetName(request),
                    Sections = RequestActor.GetSections(request),
                },
                cancellation
            );
            if (edited.Value is { } state)
            {
                state = ResponseRedactor.RedactState(request, state, edit.Value.Note);
                state = state with { Notices = ChangeNotice.Append(state.Notices, changes) };

                if (whole is not null)
                    state = state with
                    {
                        Notices = ChangeNotice.Append(
                            state.Notices,
                            ArticleNormalizer.DescribeExcessMedia(whole.ToDraft())
                        ),
                    };
                ResponseRedactor.RedactReplay(request, state);
                return TypedResults.Ok(state);
            }
            if (
                edited.Problem!.Status != StatusCodes.Status412PreconditionFailed
                || expected > 0
                || attempt == MaxAttempts
            )
                return ResponseRedactor.RedactProblem(request, edited.Problem).ToHttpResult();
        }
    }

    private async Task<Result<ArticleState>> StoreAsync(
        Article current,
        ArticleEdit edit,
        CancellationToken cancellation
    )
    {
        var next = edit.Article;
        var added = next.FormerUrls?.Except(current.FormerUrls ?? []);
        if (await rendering.CheckFormerUrlsAsync(added, edit.Sections, cancellation) is { } taken)
            return taken;
        // Pictures that are sent again unchanged get another chance to arrive.
        if (
            next.Body == current.Body
            && edit.Fields?.Any(field => field is "pictures" or "videos" or "audio" or "sharePicture") != true
        )
            return await storage.EditAsync(current.Id, edit, cancellation);
        var lookup = new MediumLookup(storage.Media, cancellation);
        var report = await ArticlePreviewer.CheckPicturesAsync(
            ReferenceEquals(next.Pictures, current.Pictures) ? [] : next.Pictures,
            next.Body,
            lookup
        );
        if (report.Refusal is not null)
            return report.Refusal;
        var attached = await pictures.AttachPicturesAsync(next, cancellation, lookup);
        if (attached.ShouldRetry)
            return MediaClient.Unavailable;
        var late = attached.PendingPictures is null
            ? null
            : "Some pictures did not arrive in time. Send them again by PATCH.";
        var edited = await storage.EditAsync(current.Id, edit with { Article = attached.Article }, cancellation);
        return edited.Then<ArticleState>(state =>
            state with
            {
                Notices = ChangeNotice.Append(state.Notices, [report.Notice, late, .. attached.Changes]),
            }
        );
    }
}
