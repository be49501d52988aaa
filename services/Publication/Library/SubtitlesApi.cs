using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Site;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Library;

/// <summary>
/// The endpoint that turns a file of subtitles into the text that an article holds. It stores nothing.
/// </summary>
internal static class SubtitlesApi
{
    public static void MapSubtitles(this RouteGroupBuilder api) =>
        api.MapPost("/subtitles", ReadAsync)
            .ChangesNothing()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .Accepts<byte[]>("text/vtt", "application/x-subrip", "*/*")
            .WithSummary("Convert a file of subtitles to WebVTT")
            .WithDescription(
                $"Send an SRT, WebVTT or ASS file of at most {CaptionParser.MaxFileLength / 1_000_000} MB as the body; "
                    + "nothing is stored. The response's `text` goes in `videos[].captions[].text`, and `unreadLines` "
                    + "names cues with faulty times."
            )
            .WithMetadata(
                new ApiParameter(
                    "language",
                    "A BCP 47 tag such as `fa`; by default the site's language. A file that is not Unicode is read in "
                        + "its code page."
                )
            )
            .ProducesProblem(400)
            .ProducesProblem(413)
            .ProducesProblem(422);

    private static async Task<Results<Ok<Subtitles>, ProblemHttpResult>> ReadAsync(
        HttpRequest request,
        string? language,
        IOptions<SiteOptions> site
    )
    {
        if (language is not null && !SiteOptions.IsLanguageTag(language))
            return new Problem("language: give a BCP 47 tag like en, fa or zh-Hant.")
                .WithCode("language")
                .At("language")
                .ToHttpResult();
        var file = await LimitedBody.ReadAsync(request, CaptionParser.MaxFileLength, "Split the video.");
        var read = file.Then(bytes =>
            CaptionImporter.Read(bytes, language ?? site.Value.Language, request.ContentType)
        );
        return read.Ok ? TypedResults.Ok(read.Value) : read.Problem.ToHttpResult();
    }
}
