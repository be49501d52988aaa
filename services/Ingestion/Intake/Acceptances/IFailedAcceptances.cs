namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Knows the acceptances whose event Storage has given up. They wait for an operator.</summary>
internal interface IFailedAcceptances
{
    /// <summary>Ids of the acceptances that must not be sent again for now.</summary>
    Task<IReadOnlySet<Guid>> ListReceiptsAsync(CancellationToken cancellation);
}
