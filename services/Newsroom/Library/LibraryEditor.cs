using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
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
    ArticleClient api,
    DocumentCollection<Draft> drafts,
    AuditLog audit,
    Actor actor,
    UiText text,
    HttpContext context,
    IOptions<SiteOptions> site
)
{
    public const int MaxPictureMegabytes = 16;

    private const int MostDrafts = 50;

    // The API has one scope for the library and for publishing, and writers may only use the library.
    private ArticleClient Librarian => api.For(actor with { Permissions = Permissions.Read | Permissions.Publish });

    public Task<Result<MediaListPage>> ListAsync(MediaFilter filter) => api.GetAsync<MediaListPage>(filter.ToApiUrl());

    public Task<Result<byte[]>> ReadPreviewAsync(string id) => api.GetAsync<byte[]>(GetUrl(id) + "/preview");

    public async Task<Result<MediaFile>> FindAsync(string id)
    {
        var item = await api.GetAsync<MediaItem>(GetUrl(id));
        if (!item.Ok)
            return item.Problem.Status == 404 ? item.Problem with { Detail = text["error.notFound"] } : item.Problem;
        var uses = (await api.GetAsync<MediaUseReport>(GetUrl(id) + "/uses")).Value;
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

    /// <summary>Uploads a picture. The result is the API's response.</summary>
    public async Task<Result<JsonObject>> UploadAsync(HttpContent content, string? name)
    {
        content.Headers.ContentType = new("image/*");
        var url = "/api/media" + QueryString.Create("name", name ?? "");
        var uploaded = await Librarian.SendAsync(HttpMethod.Post, url, content);
        if (uploaded.Ok)
            await RecordAsync("uploaded", (string)uploaded.Value["id"]!);
        return uploaded;
    }

    /// <summary>Streams a video or an audio file on, however long that takes. The gateway ends a stalled one.</summary>
    public async Task<Result<JsonObject>> UploadRecordingAsync(HttpRequest request, string? name)
    {
        if (request.ContentLength > Recording.MaxBytes)
            return Recording.TooLarge;
        using var content = new StreamContent(request.Body) { Headers = { ContentType = new("video/mp4") } };
        var url = "/api/recordings" + QueryString.Create("name", name ?? "");
        var uploaded = await Librarian.Within(Recording.UploadTimeout).SendAsync(HttpMethod.Post, url, content);
        if (uploaded.Ok)
            await RecordAsync("uploaded", (string)uploaded.Value["id"]!);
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
        var changesRight = patch.Value.ContainsKey("rightsEnd");
        if ((changesRight || patch.Value.ContainsKey("focus")) && !file.Value.MayChangeRules)
            return new Problem(text["media.rulesLocked"], StatusCodes.Status403Forbidden);
        var saved = await Librarian.SendAsync(HttpMethod.Patch, GetUrl(id), patch.Value, form.Version);
        if (saved.Ok)
            await RecordAsync(changesRight ? "rightsChanged" : "changed", id);
        return saved.Problem?.Status == conflict.Status ? conflict : saved.Problem;
    }

    public async Task<Problem?> KillAsync(string id, string reason)
    {
        var killed = await api.SendAsync(HttpMethod.Post, GetUrl(id) + "/kill", new { reason });
        if (killed.Ok)
            await RecordAsync("killed", id);
        return killed.Problem;
    }

    public async Task<Problem?> DeleteRecordingAsync(string id)
    {
        var deleted = await api.SendAsync(HttpMethod.Delete, "/api/recordings/" + Uri.EscapeDataString(id));
        if (deleted.Ok)
            await RecordAsync("deleted", id);
        return deleted.Problem;
    }

    // The form shows the focal point and the end rounded, so they are sent only if they were changed.
    private Result<JsonObject> CreatePatch(MediaForm form, MediaForm stored)
    {
        if (form is { IsDecorative: true, Alt.Length: > 0 })
            return new Problem(text["media.altOrDecorative"]);
        var patch = new JsonObject
        {
            ["caption"] = form.Caption,
            ["credit"] = form.Credit,
            ["alt"] = form.IsDecorative || form.Alt.Length > 0 ? form.Alt : null,
            ["keywords"] = form.Keywords,
            ["rights"] = form.Rights,
        };
        if (form.RightsEnd is { } typed && typed != stored.RightsEnd)
        {
            var end = WallTime.Parse(typed, site.Value.FindZone());
            if (end is null && typed.Length > 0)
                return new Problem(text["media.badTime"]);
            patch["rightsEnd"] = end;
        }
        if (form.FocusX is not null && (form.FocusX, form.FocusY) != (stored.FocusX, stored.FocusY))
        {
            if ((MediaForm.ParsePercent(form.FocusX), MediaForm.ParsePercent(form.FocusY)) is not ({ } x, { } y))
                return new Problem(text["media.badFocus"]);
            patch["focus"] = new JsonObject { ["x"] = x, ["y"] = y };
        }
        return patch;
    }

    // A draft has its text twice: as an article, and as the editor's newer document.
    private async Task<List<Draft>> FindDraftsAsync(string id)
    {
        var found = new List<Draft>();
        foreach (var property in new[] { nameof(Draft.Article), nameof(Draft.Document) })
            found.AddRange(
                await drafts.ListAsync(
                    new(
                        (
                            nameof(Draft.State),
                            Comparison.In,
                            Enum.GetNames<DraftState>()
                                .Except([nameof(DraftState.Published), nameof(DraftState.Binned)])
                                .ToList()
                        ),
                        (property, Comparison.Contains, id)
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
    private Task RecordAsync(string action, string id) =>
        audit.RecordAsync(actor, "media." + action, id, "/newsroom/media/" + id);

    private static string GetUrl(string id) => "/api/media/" + Uri.EscapeDataString(id);
}
