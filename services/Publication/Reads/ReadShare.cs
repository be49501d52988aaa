namespace Broadsheet.Publication.Reads;

/// <summary>One gateway's part of a <see cref="ReadDay"/>.</summary>
/// <param name="Gateway">Name of its process; empty for the sum of a closed day.</param>
/// <param name="Total">Reads of all articles.</param>
/// <param name="Articles">Reads by id, of the most read articles.</param>
internal sealed record ReadShare(string Gateway, long Total, Dictionary<string, long> Articles);
