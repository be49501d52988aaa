using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Library;

/// <summary>Reads and changes the media library through the API, for the person who is signed in.</summary>
internal sealed class LibraryEditor(
    IngestionClient api,
    IngestionClientFactory clients,
    DocumentCollection<Draft> drafts,
    AuditLog audit,
    Actor actor,
    UiText text,
    HttpContext context,
    IConfiguration configuration,
    IOptions<SiteOptions> site
)
{
    public const int MaxPictureMegabytes = 16;

    private const int MostDrafts = 50;

    // The API has one scope for the library and for publishing, and writers may only use the library.
    private IngestionClient Uploader =>
        clients.Create(actor with { Permissions = Permissions.Read | Permissions.Publish });

    public LibraryClient Librarian => Uploader.Library;

    public UploadsClient Uploads => Uploader.Uploads;

    public Task<Result<MediaListPage>> ListAsync(MediaFilter filter)
    {
        var (kind, state) = MediaFilter.Kinds.Contains(filter.Show) ? (filter.Show, "") : ("", filter.Show);
        return api.Library.ListAsync(filter.Text, kind, state, filter.After, MediaFilter.PageSize);
    }

    public Task<Result<byte[]>> ReadPreviewAsync(string id) => api.Library.ReadPreviewAsync(id);

    public async Task<Result<MediaFile>> FindAsync(string id)
    {
        var item = await api.Library.FindAsync(id);
        if (!item.Ok)
            return item.Problem.Status == 404 ? item.Problem with { Detail = text["error.notFound"] } : item.Problem;
        var uses = await api.Library.ListUsesAsync(id).OrNullIfUnavailableAsync();
        var isWithinSections = actor.Sections is null || uses is { HasMore: false, Places: [] };
        var isUnused = uses is { Articles: [], Places: [], HasMore: false };
        return new MediaFile(
            item.Value,
            uses,
            await FindDraftsAsync(id),
            (actor.May(Permissions.Publish) && isWithinSections) || (actor.May(Permissions.Write) && isUnused)
        );
    }

    public MediaForm CreateForm(MediaItem item) =>
        new()
        {
            Version = item.Version,
            Caption = item.Caption ?? "",
            Credit = item.Credit ?? "",
            Alt = item.Alt ?? "",
            IsDecorative = item.Alt is "",
            Keywords = item.Keywords ?? "",
            Rights = item.Rights ?? "",
            RightsEnd = item.RightsEnd is { } end
                ? TimeZoneInfo
                    .ConvertTime(end, site.Value.FindZone())
                    .ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture)
                : "",
            FocusX = (item.Focus?.X * 100)?.ToString("0", CultureInfo.InvariantCulture),
            FocusY = (item.Focus?.Y * 100)?.ToString("0", CultureInfo.InvariantCulture),
        };

    public async Task<Result<UploadedPicture>> UploadAsync(HttpContent content, string? name)
    {
        var uploaded = await Librarian.UploadPictureAsync(content, name);
        if (uploaded.Ok)
            await RecordAsync("uploaded", uploaded.Value.Id);
        return uploaded;
    }

    /// <summary>Streams a recording or document on, however long that takes. The gateway ends a stalled one.</summary>
    public async Task<Result<Recording>> UploadRecordingAsync(
        HttpRequest request,
        string? name,
        string? upload,
        bool isDocument
    )
    {
        if (request.ContentLength > Recording.MaxBytes)
            return Translate(Recording.TooLarge);
        var uploaded = await Librarian.UploadRecordingAsync(request.Body, name, upload, isDocument);
        if (!uploaded.Ok)
            return isDocument ? uploaded : Translate(uploaded.Problem);
        await RecordAsync("uploaded", uploaded.Value.Id);
        return uploaded;
    }

    /// <summary>Saves a form, unless the file has changed since it was opened.</summary>
    public async Task<Problem?> SaveAsync(string id, MediaForm form)
    {
        var file = await FindAsync(id);
        if (!file.Ok)
            return file.Problem;
        var conflict = new Problem(text["media.conflict"], StatusCodes.Status412PreconditionFailed);
        if (form.Version != file.Value.Item.Version)
            return conflict;
        var patch = CreatePatch(form, CreateForm(file.Value.Item));
        if (!patch.Ok)
            return patch.Problem;
        var changesRight = patch.Value.SetsRightsEnd;
        if ((changesRight || patch.Value.Focus is not null) && !file.Value.MayChangeRules)
            return file.Value.Uses is null
                ? throw new OutageException(new(text["error.down"]))
                : new Problem(text["media.rulesLocked"], StatusCodes.Status403Forbidden);
        var problem = await Librarian.ChangeAsync(id, patch.Value, form.Version);
        if (problem is null)
            await RecordAsync(changesRight ? "rightsChanged" : "changed", id);
        return problem?.Status == conflict.Status ? conflict : problem;
    }

    public async Task<Problem?> KillAsync(string id, string reason)
    {
        var problem = await api.Library.KillAsync(id, reason);
        if (problem is null)
            await RecordAsync("killed", id);
        return problem;
    }

    /// <summary>Deletes those of some files that nothing uses, and returns how many that were.</summary>
    public async Task<(int Count, Problem? Problem)> DeleteUnusedAsync(IEnumerable<string> ids)
    {
        var count = 0;
        foreach (var id in ids)
            switch (await api.Library.DeleteUnusedAsync(id))
            {
                case null:
                    await RecordAsync("deleted", id);
                    count++;
                    break;
                case { Status: not (StatusCodes.Status404NotFound or StatusCodes.Status409Conflict) } problem:
                    return (count, problem);
            }
        return (count, null);
    }

    public async Task<Problem?> DeleteRecordingAsync(string id)
    {
        var problem = await api.Library.DeleteRecordingAsync(id);
        if (problem is null)
            await RecordAsync("deleted", id);
        return problem;
    }

    private Problem Translate(Problem rejection) =>
        rejection with
        {
            Detail = rejection.Status switch
            {
                StatusCodes.Status413PayloadTooLarge => text["media.upload.tooLarge"],
                StatusCodes.Status415UnsupportedMediaType when configuration.HasTranscoder() => text[
                    "media.fault.Unsupported"
                ],
                StatusCodes.Status415UnsupportedMediaType => text["media.upload.notWebFormat"],
                StatusCodes.Status422UnprocessableEntity => text["media.fault.Damaged"],
                _ => rejection.Detail,
            },
        };

    // The form shows the focal point and the end rounded, so they are sent only if they were changed.
    private Result<MediaChange> CreatePatch(MediaForm form, MediaForm stored)
    {
        if (form is { IsDecorative: true, Alt.Length: > 0 })
            return new Problem(text["media.altOrDecorative"]).At("alt");
        var alt = form.IsDecorative || form.Alt.Length > 0 ? form.Alt : null;
        var patch = new MediaChange(form.Caption, form.Credit, alt, form.Keywords, form.Rights);
        if (form.RightsEnd is { } typed && typed != stored.RightsEnd)
        {
            var end = WallTime.Parse(typed, site.Value.FindZone());
            if (end is null && typed.Length > 0)
                return new Problem(text["media.badTime"]).At("rightsEnd");
            patch = patch with { SetsRightsEnd = true, RightsEnd = end };
        }
        if (form.FocusX is not null && (form.FocusX, form.FocusY) != (stored.FocusX, stored.FocusY))
        {
            if ((MediaForm.ParsePercent(form.FocusX), MediaForm.ParsePercent(form.FocusY)) is not ({ } x, { } y))
                return new Problem(text["media.badFocus"]).At("focusX");
            patch = patch with
            {
                Focus = new() { X = x, Y = y },
            };
        }
        return patch;
    }

    // A draft has its text twice: as an article, and as the editor's newer document.
    private async Task<List<Draft>> FindDraftsAsync(string id)
    {
        var found = new List<Draft>();
        foreach (var hasFile in new[] { Draft.ByArticle.Contains(id), Draft.ByDocument.Contains(id) })
            found.AddRange(
                await drafts.ListAsync(
                    new(
                        Draft.ByState.In(
                            Enum.GetValues<DraftState>().Except([DraftState.Published, DraftState.Binned])
                        ),
                        hasFile
                    )
                    {
                        Limit = MostDrafts,
                    },
                    context.RequestAborted
                )
            );
        return [.. found.DistinctBy(draft => draft.Id).Where(draft => actor.Reaches(draft.SectionPath))];
    }

    // The entry names no words of the file, because an erasure would not find them there.
    public Task RecordAsync(string action, string id) =>
        audit.RecordAsync(actor, "media." + action, id, "/newsroom/media/" + id);
}
