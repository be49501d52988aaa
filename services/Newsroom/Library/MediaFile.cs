using Broadsheet.Clients.Ingestion;
using Broadsheet.Newsroom.Drafts;

namespace Broadsheet.Newsroom.Library;

/// <summary>A file of the media library with the places that use it.</summary>
/// <param name="Item">The file.</param>
/// <param name="Uses">Its uses on the site; null if they cannot be read now.</param>
/// <param name="Drafts">The unpublished drafts that have it, within the person's sections.</param>
/// <param name="MayChangeRules">Whether the person may change its focal point and the end of its right.</param>
public sealed record MediaFile(MediaItem Item, MediaUseReport? Uses, IReadOnlyList<Draft> Drafts, bool MayChangeRules);
