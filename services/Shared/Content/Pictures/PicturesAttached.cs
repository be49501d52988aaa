using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>Tells the media library of the pictures that came with an article.</summary>
public delegate Task PicturesAttached(
    Article article,
    IEnumerable<PictureImportResult> pictures,
    CancellationToken cancellation
);
