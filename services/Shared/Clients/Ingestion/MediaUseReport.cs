using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The places where a picture is used.</summary>
/// <param name="Articles">Articles, the newest first.</param>
/// <param name="Places">Fronts, static pages and the like, as kind and key: <c>page/about</c>.</param>
/// <param name="HasMore">Whether further articles use it: too many to list, or beyond the key's sections.</param>
public sealed record MediaUseReport(IReadOnlyList<MediumUse> Articles, IReadOnlyList<string> Places, bool HasMore);
