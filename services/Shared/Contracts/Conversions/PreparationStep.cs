namespace Broadsheet.Contracts;

/// <summary>The result of one request to prepare a site's recordings.</summary>
/// <param name="Queued">Number of recordings that were queued.</param>
/// <param name="Next">The parameter <c>after</c> of the next request; absent at the end.</param>
public sealed record PreparationStep(int Queued, string? Next);
