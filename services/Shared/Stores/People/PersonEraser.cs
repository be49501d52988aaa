using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Stores.People;

/// <summary>Erases the people of a service in all modules, and repeats that until each has confirmed it.</summary>
public sealed class PersonEraser(string service, IServiceProvider services, TimeProvider time)
    : Job(new($"{service}-erasures", TimeSpan.FromMinutes(1)) { IsPolling = true })
{
    private volatile bool hasPending;

    /// <summary>A sentence for <c>status</c> and <c>doctor</c>, or null.</summary>
    internal string? Warning =>
        hasPending
            ? "A person's erasure waits for a service that is not responding. It is repeated every minute."
            : null;

    internal DocumentCollection<ErasedPerson> Records { get; } = services.OpenDocuments(service, ErasedPerson.Schema);

    /// <summary>Records and erases. When it returns, only services that are down still have data.</summary>
    public Task EraseAsync(DataSubject subject) =>
        BeginAsync(new(ErasedPerson.GetId(subject), subject, time.Now(), IsPending: true), isRepeated: false);

    /// <summary>The time of a person's last erasure; null if there was none.</summary>
    public async Task<DateTimeOffset?> FindTimeAsync(DataSubject subject, CancellationToken cancellation) =>
        (await Records.FindAsync(ErasedPerson.GetId(subject), cancellation))?.Time;

    /// <summary>The time of the last erasure of an address or an account, by its id; null if there was none.</summary>
    public async Task<DateTimeOffset?> FindTimeAsync(string? id, CancellationToken cancellation) =>
        id is null
            ? null
            : (await Records.ListAsync(new(ErasedPerson.ByKey.Has(id)), cancellation))
                .MaxBy(erased => erased.Time)
                ?.Time;

    public override async Task RunAsync(CancellationToken stopping)
    {
        var isComplete = true;
        foreach (var erased in await Records.ListAsync(new(ErasedPerson.ByIsPending.Is(true)), stopping))
            isComplete &= await TryFinishAsync(erased, isRepeated: true, stopping);
        hasPending = !isComplete;
    }

    internal Task RestoreAsync(ErasedPerson restored) => BeginAsync(restored, isRepeated: true);

    private async Task BeginAsync(ErasedPerson erased, bool isRepeated)
    {
        var stored = await Records.UpsertAsync(
            erased.Id,
            known => (known?.Time > erased.Time ? known : erased) with { IsPending = true },
            CancellationToken.None
        );
        if (!await TryFinishAsync(stored!, isRepeated, CancellationToken.None))
            hasPending = true;
    }

    private async Task<bool> TryFinishAsync(ErasedPerson erased, bool isRepeated, CancellationToken cancellation)
    {
        var erasure = new PersonErasure(erased.Subject, erased.Time, isRepeated);
        if (!await services.GetRequiredService<PersonalData>().TryEraseAsync(erasure, cancellation))
            return false;

        await Records.ChangeAsync(
            erased.Id,
            known => known.Time == erased.Time ? known with { IsPending = false } : known,
            cancellation
        );
        return true;
    }
}
