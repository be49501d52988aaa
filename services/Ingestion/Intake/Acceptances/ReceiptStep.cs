namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>The newest version that has reached a service, and the time at which it did.</summary>
internal sealed record ReceiptStep(int Version, DateTimeOffset? At)
{
    public static readonly ReceiptStep None = new(0, null);
}
