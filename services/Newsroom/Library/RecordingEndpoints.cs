using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Library;

/// <summary>The endpoints with which scripts follow a conversion, repeat it, and read a file of subtitles.</summary>
internal static class RecordingEndpoints
{
    private const string ConversionPath = "/api/media/{id:length(32)}/conversion";
    private const int MaxSubtitleBytes = 4_000_000;

    public static void MapRecordingEndpoints(this RouteGroupBuilder pages)
    {
        pages.MapGet(ConversionPath, ReadStateAsync).Require(Permissions.Read);
        pages.MapPost(ConversionPath, RetryAsync).RequireSpareDisk().Require(Permissions.Write);
        pages.MapPost("/api/subtitles", ReadSubtitlesAsync).Require(Permissions.Write);
    }

    private static async Task<IResult> ReadStateAsync(string id, IngestionClient api, UiText text)
    {
        var item = await api.Library.FindAsync(id);
        if (item.Problem is { Status: StatusCodes.Status404NotFound } missing)
            return (missing with { Detail = text["error.notFound"] }).ToResult();
        // The library also answers while Storage is down, without the state.
        if (item.Value is { Playback: null })
            return new Problem(text["error.down"], StatusCodes.Status503ServiceUnavailable).ToResult();
        return item.Then<RecordingState>(found => RecordingState.Create(found, text)).ToResult();
    }

    private static async Task<IResult> RetryAsync(string id, LibraryEditor editor) =>
        await editor.Librarian.RetryConversionAsync(id) is { } problem ? problem.ToResult() : Results.NoContent();

    private static async Task<IResult> ReadSubtitlesAsync(
        HttpRequest request,
        string? language,
        LibraryEditor editor,
        UiText text
    )
    {
        var file = await LimitedBody.ReadAsync(request, MaxSubtitleBytes, "");
        var read = file.Ok ? await editor.Librarian.ReadSubtitlesAsync(file.Value, language) : file.Problem;
        var key = read.Problem?.Status switch
        {
            StatusCodes.Status400BadRequest when file.Value is [_, ..] => "media.subtitles.language",
            StatusCodes.Status413PayloadTooLarge => "media.subtitles.tooLong",
            StatusCodes.Status400BadRequest or StatusCodes.Status422UnprocessableEntity => "media.subtitles.none",
            _ => null,
        };
        return key is null ? read.ToResult() : (read.Problem! with { Detail = text[key] }).ToResult();
    }
}
