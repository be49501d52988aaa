using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Pictures;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Publication.Library;

/// <summary>Endpoints for pictures. A client uploads a file, and uses the id from the answer in articles.</summary>
internal static class MediaApi
{
    /// <summary>Largest body in bytes.</summary>
    private const int Limit = 16 * 1024 * 1024;

    public static void MapMedia(this RouteGroupBuilder api)
    {
        api.MapPost("/media/move", MoveAsync)
            .AllowDiskReserve()
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary("Move some pictures to S3; repeat the request with after=NEXT until the response has no next")
            .WithDescription(
                "Each picture is copied with its renditions and verified before the old copy is deleted. Video, audio "
                    + "and documents stay where they are. The response is 409 if the site has no bucket."
            )
            .WithMetadata(new ApiParameter("after", "The `next` of the previous response. Leave it out to begin."))
            .Produces<MediaMoveReport>()
            .ProducesProblem(409)
            .ProducesProblem(503);
        api.MapPost("/media", PostAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            // Other pictures must reach the handler too, which names their format and says what to do.
            .Accepts<byte[]>("image/jpeg", "image/png", "image/webp", "image/avif", "image/gif", "image/*")
            .Audit("media.uploaded", (UploadedPicture picture) => picture.Id)
            .WithSummary("Upload a picture")
            .WithDescription(
                $"Send a file of at most {Limit / (1024 * 1024)} MB as the body; its type is detected. The response's "
                    + "`id` goes in `pictures[].mediaId` of an article. The library gets the caption and credit from "
                    + "XMP, IPTC or Exif, and then all metadata, location included, is stripped. GIF and WebP keep "
                    + "their motion, and `omissions` lists the parts that readers do not get. HEIC is rejected: export "
                    + "it as JPEG."
            )
            .WithMetadata(
                new ApiParameter(
                    "focus",
                    "The focal point that crops keep: two fractions from 0 to 1, from the left and from the top, such "
                        + "as `0.5,0.25`. By default the site finds one."
                ),
                new ApiParameter("name", "The file's name in the media library.")
            )
            .ProducesProblem(400)
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(503);
    }

    private static async Task<IResult> MoveAsync(string? after, HttpContext context, StorageClient storage)
    {
        if (!string.IsNullOrEmpty(after) && !Rendition.IsMediumId(after))
            return new Problem("after: give the field next of the previous response, or leave it out.").ToHttpResult();
        await storage.ForwardMoveAsync(context, after);
        return Results.Empty;
    }

    private static async Task<Results<Created<UploadedPicture>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        string? focus,
        string? name,
        PictureUploader uploader
    )
    {
        var cancellation = request.HttpContext.RequestAborted;
        FocalPoint? point = null;
        if (!string.IsNullOrWhiteSpace(focus) && (point = ParseFocus(focus)) is null)
            return new Problem(
                "focus: give two fractions between 0 and 1, from the left and from the top, like 0.5,0.25."
            ).ToHttpResult();
        var content = await LimitedBody.ReadAsync(
            request,
            Limit,
            "Make it smaller: pictures wider than 2,560 pixels are made smaller anyway."
        );
        if (!content.Ok)
            return content.Problem.ToHttpResult();
        var uploaded = await uploader.UploadAsync(content.Value, new() { FileName = name }, point, cancellation);
        if (uploaded.Value is not { } picture)
            return uploaded.Problem!.ToHttpResult();
        // Not the words of the library, which a key without the scope read must not learn.
        var words = picture.WithoutWords().FillFrom(PictureMetadata.Read(content.Value));
        return TypedResults.Created(
            $"/media/{picture.Id}/320.jpg",
            new UploadedPicture(picture.Id, picture.Width!.Value, picture.Height!.Value, picture.Focus!)
            {
                Caption = words.Caption,
                Credit = words.Credit,
                Alt = words.Alt,
                Instructions = words.Instructions,
                IsAnimated = picture.IsAnimated,
                Omissions = picture.Omissions,
            }
        );
    }

    private static FocalPoint? ParseFocus(string text) =>
        text.Split(',') is [var x, var y]
        && double.TryParse(x, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var left)
        && double.TryParse(y, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var top)
        && left is >= 0 and <= 1
        && top is >= 0 and <= 1
            ? new FocalPoint { X = left, Y = top }
            : null;
}
