using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>
/// Stores the pictures that came with a document as files, and puts their ids into the articles that name them.
/// </summary>
internal sealed class AttachedPictures(PictureImporter pictures)
{
    /// <summary>
    /// The document with stored pictures. Throws <see cref="HttpRequestException"/> while Storage cannot be reached.
    /// </summary>
    public async Task<AgencyDocument> StoreAsync(AgencyDocument document, CancellationToken cancellation)
    {
        if (document.Files.Count == 0)
            return document;
        var (media, dropped) = (new Dictionary<string, Medium>(), document.Dropped.ToList());
        var addresses = document
            .Items.SelectMany(item => item.Pictures)
            .Select(picture => picture.Address)
            .OfType<string>()
            .ToHashSet();
        foreach (var file in document.Files.Where(file => addresses.Contains(file.Address)))
        {
            var stored = await pictures.ImportAsync(file.Content, null, cancellation);
            if (stored.Ok)
                media[file.Address] = stored.Value;
            else
                dropped.Add($"The picture {file.Name} was left out. {stored.Problem.Detail}");
        }
        var instructions = document
            .Files.Where(file => media.ContainsKey(file.Address))
            .ToLookup(file => (string?)file.Address, file => new PictureTags(file.Content).Instructions);
        var items = document.Items.Select(item =>
            item with
            {
                Pictures = Attach(item.Pictures, media),
                PhotoInstructions = [.. item.Pictures.SelectMany(one => instructions[one.Address]).OfType<string>()],
            }
        );
        return document with { Items = [.. items], Dropped = dropped, Files = [] };
    }

    private static IReadOnlyList<Picture> Attach(IReadOnlyList<Picture> pictures, Dictionary<string, Medium> media) =>
        [
            .. pictures
                .Where(picture => !AttachedFile.IsAttached(picture.Address) || media.ContainsKey(picture.Address!))
                .Select(picture =>
                    picture.Address is { } address && media.TryGetValue(address, out var medium)
                        ? picture with
                        {
                            Address = null,
                            MediaId = medium.Id,
                        }
                        : picture
                ),
        ];
}
