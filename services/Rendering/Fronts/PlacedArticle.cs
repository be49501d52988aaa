using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>An article in the order of a front.</summary>
/// <param name="Article">The article, with its own headline and pictures.</param>
/// <param name="Origin">See <see cref="FrontPlace.Origin"/>.</param>
/// <param name="Slot">Index of its slot; null above and below the slots.</param>
internal sealed record PlacedArticle(Article Article, string Origin, int? Slot);
