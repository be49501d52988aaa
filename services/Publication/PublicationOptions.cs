using Broadsheet.Text;

namespace Broadsheet.Publication;

/// <summary>The settings under <c>Ingestion</c> that the host hands to this module.</summary>
/// <param name="ReadingBudget">Processor time for cleaning one static page.</param>
/// <param name="MirrorCheckEvery">Interval between checks of a mirror that is reachable.</param>
public sealed record PublicationOptions(TimeSpan ReadingBudget, TimeSpan MirrorCheckEvery);
