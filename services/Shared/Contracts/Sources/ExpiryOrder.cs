namespace Broadsheet.Contracts;

/// <summary>Asks Storage to delete an old item. Status 409 if it has got a reason to stay.</summary>
/// <param name="Cutoffs">See <see cref="ExpiryQuery.Cutoffs"/>.</param>
/// <param name="KeptMedia">Media that stay, because something outside Storage uses them.</param>
public sealed record ExpiryOrder(IReadOnlyDictionary<string, DateTimeOffset> Cutoffs, IReadOnlyList<string> KeptMedia);
