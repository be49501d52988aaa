using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Library;

/// <summary>The endpoints with which staff read a recording's original, and convert it again.</summary>
internal static class OriginalEndpoints
{
    private const string SubtitlesPath = LibraryRoutes.FilePath + "/subtitles/{number:int}";

    public static void MapOriginalEndpoints(this RouteGroupBuilder pages)
    {
        pages.MapGet(LibraryRoutes.FilePath + "/original", DownloadAsync).Require(Permissions.Administer);
        pages
            .MapPost(LibraryRoutes.FilePath + "/reconversion", ReconvertAsync)
            .RequireSpareDisk()
            .Require(Permissions.Publish);
        pages.MapGet(SubtitlesPath, ShowSubtitlesAsync).Require(Permissions.Read);
        pages.MapGet("/api" + SubtitlesPath, GetSubtitlesAsync).Require(Permissions.Read);
    }

    private static async Task<IResult> DownloadAsync(
        string id,
        HttpContext context,
        IngestionClient api,
        LibraryEditor editor,
        UiText text
    )
    {
        var file = await editor.FindAsync(id);
        if (!file.Ok)
            return PageResults.Error(file.Problem);
        if (file.Value.Item.Source is { HasOriginal: false })
            return PageResults.Error(new Problem(text["media.original.gone"], StatusCodes.Status404NotFound));
        await editor.RecordAsync("originalDownloaded", id);
        await api.Library.DownloadOriginalAsync(id, context, PageResults.Error);
        return Results.Empty;
    }

    private static async Task<IResult> ReconvertAsync(
        string id,
        HttpRequest request,
        IngestionClient api,
        LibraryEditor editor,
        UiText text
    )
    {
        var fields = await RequestForm.ReadFieldsAsync(request, FormLimit.Fields);
        if (fields.Value is not { } form)
            return PageResults.Error(fields.Problem!);
        var order = new ReconversionOrder
        {
            Sounds = form.ContainsKey("choosesSounds") ? [.. form["sound"].Select(ParseNumber)] : null,
            AllowLoss = form.ContainsKey("allowLoss"),
        };
        if (await api.Library.ReconvertAsync(id, order) is { } problem)
            return await LibraryRoutes.ShowFileAsync(id, editor, problem: Translate(problem, text));
        await editor.RecordAsync("reconverted", id);
        return Results.Redirect($"/newsroom/media/{id}?done=reconverting");
    }

    private static async Task<IResult> ShowSubtitlesAsync(string id, int number, IngestionClient api, UiText text)
    {
        var read = await api.Library.ReadEmbeddedSubtitlesAsync(id, number);
        return read.Ok ? Results.Text(read.Value.Text) : PageResults.Error(Translate(read.Problem, text));
    }

    private static async Task<IResult> GetSubtitlesAsync(string id, int number, IngestionClient api, UiText text)
    {
        var read = await api.Library.ReadEmbeddedSubtitlesAsync(id, number);
        return read.Ok ? read.ToResult() : Translate(read.Problem, text).ToResult();
    }

    // No track has the number 0, so the API rejects it.
    private static int ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static Problem Translate(Problem problem, UiText text) =>
        problem with
        {
            Detail = problem.Status switch
            {
                StatusCodes.Status400BadRequest => text["media.original.noSound"],
                StatusCodes.Status404NotFound => text["error.notFound"],
                StatusCodes.Status409Conflict => text["media.original.busy"],
                StatusCodes.Status410Gone => text["media.original.gone"],
                StatusCodes.Status413PayloadTooLarge => text["media.subtitles.tooLong"],
                StatusCodes.Status422UnprocessableEntity => text["media.subtitles.none"],
                _ => problem.Detail,
            },
        };
}
