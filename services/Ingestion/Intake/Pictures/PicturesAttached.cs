using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Pictures;

/// <summary>Tells the media library of the pictures that came with an article.</summary>
internal delegate Task PicturesAttached(Article article, IEnumerable<Medium> media, CancellationToken cancellation);
