using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Pictures;

/// <summary>The facts about a picture, and its master.</summary>
internal sealed record NormalizedImage(Medium Medium, byte[] Master);
