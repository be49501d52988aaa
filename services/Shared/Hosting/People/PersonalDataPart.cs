namespace Broadsheet.Hosting.People;

/// <summary>
/// One place with people's data. A document collection gets its part from its schema. A module registers one for each
/// other place, such as a folder.
/// </summary>
/// <param name="Service">The service that has the data.</param>
/// <param name="Name">Its name in an export.</param>
/// <param name="ExportAsync">Lists a person's records, without secrets.</param>
/// <param name="EraseAsync">Deletes or anonymises them. It can be repeated.</param>
public sealed record PersonalDataPart(
    string Service,
    string Name,
    Func<DataSubject, CancellationToken, Task<List<object>>> ExportAsync,
    Func<PersonErasure, CancellationToken, Task> EraseAsync
)
{
    /// <summary>Gives records the new ids of their person; null if the part has none that follow.</summary>
    public Func<DataSubject, DataSubject, DateTimeOffset, Task>? TransferAsync { get; init; }
}
