using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Stores.People;

/// <summary>The record of an erasure, by which it is finished after an outage and repeated after a restore.</summary>
/// <param name="Id">See <see cref="GetId"/>.</param>
/// <param name="Subject">The person.</param>
/// <param name="Time">Time of the order.</param>
/// <param name="IsPending">Whether some service has not confirmed it.</param>
internal sealed record ErasedPerson(string Id, DataSubject Subject, DateTimeOffset Time, bool IsPending)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<ErasedPerson, bool> ByIsPending = new(erased => erased.IsPending);

    public static readonly ListIndex<ErasedPerson> ByKey = new("subject", erased =>
        [erased.Subject.Id, erased.Subject.AccountId]
    );

    public static readonly DocumentSchema<ErasedPerson> Schema = new(BackupPartNames.ErasedPeople, [ByIsPending])
    {
        Lists = [ByKey],
        Holds = HeldData.None,
    };

    public static string GetId(DataSubject subject) => $"{subject.Id}.{subject.AccountId}";
}
