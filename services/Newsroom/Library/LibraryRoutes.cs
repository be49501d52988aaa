using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Newsroom.Library;

/// <summary>The pages of the media library, and the endpoints of their scripts.</summary>
internal static class LibraryRoutes
{
    public const string FilePath = "/media/{id:length(32)}";

    private static readonly FormLimit UploadLimit = new((LibraryEditor.MaxPictureMegabytes << 20) + 4096, true);

    public static void AddMediaLibrary(this WebApplicationBuilder builder) =>
        builder.Services.AddScoped<LibraryEditor>();

    public static void MapMediaLibrary(this RouteGroupBuilder pages)
    {
        var reading = pages.MapGroup("").Require(Permissions.Read);
        reading.MapGet("/media", (HttpRequest request, LibraryEditor editor) => ShowListAsync(request, editor));
        reading.MapGet(FilePath, (string id, string? done, LibraryEditor editor) => ShowFileAsync(id, editor, done));
        reading
            .MapGet(FilePath + "/preview", async (string id, LibraryEditor editor) =>
                await editor.ReadPreviewAsync(id) is var preview && preview.Ok
                    ? Results.Bytes(preview.Value, "image/jpeg")
                    : preview.Problem!.ToResult()
            )
            .ForScripts();
        reading.MapGet("/api/media", ShowPartAsync<MediaGrid>);
        reading.MapGet("/api/media/picker", ShowPartAsync<MediaPicker>);
        pages.MapPost("/media", UploadFormAsync).RequireSpareDisk().Require(Permissions.Write);
        pages
            .MapPost(
                "/recordings",
                async (HttpRequest request, string? name, string? upload, bool? isDocument, LibraryEditor editor) =>
                    (await editor.UploadRecordingAsync(request, name, upload, isDocument is true)).ToResult()
            )
            .ForScripts()
            .RequireSpareDisk()
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Require(Permissions.Write);
        var uploads = pages.MapGroup("/api/uploads").Require(Permissions.Write);
        uploads
            .MapPost("", async (long? size, LibraryEditor editor) =>
                (await editor.Uploads.BeginAsync(size ?? 0)).ToResult()
            )
            .RequireSpareDisk();
        uploads.MapGet("/{id}", async (string id, LibraryEditor editor) =>
            (await editor.Uploads.FindAsync(id)).ToResult()
        );
        uploads
            .MapPatch("/{id}", async (string id, long? offset, HttpRequest request, LibraryEditor editor) =>
                (await editor.Uploads.AppendAsync(id, offset ?? 0, request.Body)).ToResult()
            )
            .Unwatched("The finished file has the entry.")
            .RequireSpareDisk()
            .WithMetadata(new DisableRequestSizeLimitAttribute());
        pages.MapRecordingEndpoints();
        pages.MapOriginalEndpoints();
        pages.MapPost(FilePath, SaveAsync).Require(Permissions.Write);
        pages.MapPost("/media/delete", DeleteUnusedAsync).AllowDiskReserve().Require(Permissions.Publish);
        pages.MapPost(FilePath + "/kill", KillAsync).AllowDiskReserve().Require(Permissions.Kill);
        pages.MapPost(FilePath + "/delete", DeleteAsync).AllowDiskReserve().Require(Permissions.Publish);
    }

    private static async Task<IResult> ShowListAsync(HttpRequest request, LibraryEditor editor, Problem? problem = null)
    {
        var filter = MediaFilter.Read(request.Query);
        var list = await editor.ListAsync(filter);
        return list.Ok
            ? PageResults.RenderForm<LibraryPage>(
                new
                {
                    Filter = filter,
                    List = list.Value,
                    Done = request.Query["done"].ToString(),
                },
                problem
            )
            : PageResults.Error(list.Problem);
    }

    private static async Task<IResult> ShowPartAsync<T>(HttpRequest request, LibraryEditor editor)
        where T : Microsoft.AspNetCore.Components.IComponent
    {
        var filter = MediaFilter.Read(request.Query);
        var list = await editor.ListAsync(filter);
        return list.Ok ? PageResults.Render<T>(new { Filter = filter, List = list.Value }) : list.Problem.ToResult();
    }

    public static async Task<IResult> ShowFileAsync(
        string id,
        LibraryEditor editor,
        string? done = null,
        MediaForm? typed = null,
        Problem? problem = null
    )
    {
        var file = await editor.FindAsync(id);
        return file.Ok
            ? PageResults.RenderForm<MediaPage>(
                new
                {
                    File = file.Value,
                    Form = typed ?? editor.CreateForm(file.Value.Item),
                    Done = done,
                },
                problem
            )
            : PageResults.Error(file.Problem);
    }

    // For browsers without scripts, which can send one picture at a time.
    private static async Task<IResult> UploadFormAsync(HttpRequest request, LibraryEditor editor, UiText text)
    {
        var form = await RequestForm.ReadFieldsAsync(request, UploadLimit);
        if (form.Value?.Files is not [var file])
            return await ShowListAsync(request, editor, form.Problem ?? new(text["media.noFile"]));
        using var content = new StreamContent(file.OpenReadStream());
        var uploaded = await editor.UploadAsync(content, file.FileName);
        return uploaded.Ok
            ? Results.Redirect($"/newsroom/media/{uploaded.Value.Id}?done=uploaded")
            : await ShowListAsync(request, editor, uploaded.Problem);
    }

    private static async Task<IResult> SaveAsync(string id, HttpRequest request, LibraryEditor editor)
    {
        var fields = await RequestForm.ReadFieldsAsync(request, FormLimit.Fields);
        if (!fields.Ok)
            return PageResults.Error(fields.Problem);
        var form = MediaForm.Read(fields.Value);
        return await editor.SaveAsync(id, form) is { } problem
            ? await ShowFileAsync(id, editor, typed: form, problem: problem)
            : Results.Redirect($"/newsroom/media/{id}?done=saved");
    }

    private static async Task<IResult> KillAsync(string id, HttpRequest request, LibraryEditor editor)
    {
        var fields = await RequestForm.ReadFieldsAsync(request, FormLimit.Fields);
        return (fields.Problem ?? await editor.KillAsync(id, fields.Value!["reason"].ToString())) is { } problem
            ? PageResults.Error(problem)
            : Results.Redirect("/newsroom/media?done=killed");
    }

    private static async Task<IResult> DeleteUnusedAsync(HttpRequest request, LibraryEditor editor, UiText text)
    {
        var fields = await RequestForm.ReadFieldsAsync(request, FormLimit.Fields);
        if (
            fields.Value?["id"].OfType<string>().Distinct().ToList()
            is not { Count: > 0 and <= MediaFilter.PageSize } ids
        )
            return await ShowListAsync(request, editor, fields.Problem ?? new(text["media.needsFiles"]));
        var (count, problem) = await editor.DeleteUnusedAsync(ids);
        return count == ids.Count
            ? Results.Redirect("/newsroom/media?done=" + (count == 1 ? "deleted" : "deletedAll"))
            : await ShowListAsync(
                request,
                editor,
                problem
                    ?? new(text["media.someUsed", ("done", count), ("total", ids.Count)], StatusCodes.Status409Conflict)
            );
    }

    private static async Task<IResult> DeleteAsync(string id, LibraryEditor editor) =>
        await editor.DeleteRecordingAsync(id) is { } problem
            ? await ShowFileAsync(id, editor, problem: problem)
            : Results.Redirect("/newsroom/media?done=deleted");
}
