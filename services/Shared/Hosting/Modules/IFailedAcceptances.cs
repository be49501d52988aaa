namespace Broadsheet.Hosting.Modules;

/// <summary>Knows the acceptances whose event Storage has given up. They wait for an operator.</summary>
public interface IFailedAcceptances
{
    /// <summary>Ids of the acceptances that must not be sent again for now.</summary>
    Task<IReadOnlySet<Guid>> ListReceiptsAsync(CancellationToken cancellation);
}
