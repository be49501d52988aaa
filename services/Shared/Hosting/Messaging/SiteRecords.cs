using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// This process's replica of the site records. Reading takes no lock and parses each value once, so every page view
/// may ask. All callers must read a kind as the same type.
/// </summary>
public sealed class SiteRecords(SiteRecordCopy? copy = null)
{
    private readonly Lock gate = new();
    private readonly ConcurrentDictionary<string, KindState> kinds = new(StringComparer.Ordinal);
    private long revision;
    private volatile Func<SiteRecord, SiteRecord> rewrite = record => record;

    /// <summary>The kinds that every process keeps in memory.</summary>
    public static IReadOnlyList<string> KindsInMemory { get; } =
    [.. ModuleManifest.BuiltIn.SelectMany(module => module.RecordKinds)];

    /// <summary>Whether the process has yet to read the records, so that a missing one may exist.</summary>
    public bool IsLoading { get; internal set; }

    /// <summary>Grows with every change of a record in memory.</summary>
    public long Revision => Volatile.Read(ref revision);

    /// <summary>The <see cref="Revision"/> at which a record of the kind last changed; 0 if none has.</summary>
    public long GetRevision(string kind) => kinds.GetValueOrDefault(kind)?.Revision ?? 0;

    /// <summary>The value of a record; null if there is none, or if it was deleted.</summary>
    public T? Find<T>(string kind, string key)
        where T : class => kinds.GetValueOrDefault(kind)?.Entries.GetValueOrDefault(key)?.Read<T>();

    /// <summary>The values of a kind by their keys. It is the same instance until one of them changes.</summary>
    public IReadOnlyDictionary<string, T> List<T>(string kind)
        where T : class => kinds.GetValueOrDefault(kind)?.List<T>() ?? ImmutableDictionary<string, T>.Empty;

    /// <summary>Reads a record that is not kept in memory from the service's copy.</summary>
    public async Task<T?> FindStoredAsync<T>(string kind, string key, CancellationToken cancellation)
        where T : class
    {
        var stored = copy is null ? null : await copy.FindAsync(kind, key, cancellation);
        return stored is null ? null : rewrite(stored).Read<T>();
    }

    /// <summary>Shows all records through a function from now on. The stored ones stay as they are.</summary>
    public void Rewrite(Func<SiteRecord, SiteRecord> function)
    {
        lock (gate)
        {
            rewrite = function;
            foreach (var (kind, state) in kinds.ToArray())
            {
                var entries = state.Entries.ToImmutableDictionary(
                    entry => entry.Key,
                    entry => new Entry(entry.Value.Record, function)
                );
                kinds[kind] = new(entries, revision + 1);
            }
            Volatile.Write(ref revision, revision + 1);
        }
    }

    /// <summary>Counts a kind as changed, so that all that is derived from it is built again.</summary>
    internal void Touch(string kind)
    {
        lock (gate)
            SetEntries(kind, GetEntries(kind));
    }

    /// <summary>Takes the records that are newer than the known ones, and returns them.</summary>
    public IReadOnlyList<SiteRecord> Apply(IEnumerable<SiteRecord> records)
    {
        List<SiteRecord> changed = [];
        lock (gate)
        {
            foreach (var record in records.Where(record => KindsInMemory.Contains(record.Kind)))
            {
                var entries = GetEntries(record.Kind);
                if (entries.GetValueOrDefault(record.Key)?.Record.Stamp >= record.Stamp)
                    continue;
                SetEntries(record.Kind, entries.SetItem(record.Key, new(record, rewrite)));
                changed.Add(record);
            }
        }
        return changed;
    }

    /// <summary>Puts a newer state into the mirrors' record. The stamp stays, so the next real record wins.</summary>
    internal IReadOnlyList<SiteRecord> ApplyMirrors(MirrorsChanged state)
    {
        lock (gate)
        {
            var known = GetEntries(SiteRecordKinds.Mirrors).GetValueOrDefault(MirrorsChanged.Key);
            if (!state.Replaces(known?.Read<MirrorsChanged>()))
                return [];
            var record = known?.Record ?? new() { Kind = SiteRecordKinds.Mirrors, Key = MirrorsChanged.Key };
            record = record with { Json = JsonSerializer.Serialize(state, ExtensibleRecord.StoredJson) };
            SetEntries(record.Kind, GetEntries(record.Kind).SetItem(record.Key, new(record, rewrite)));
            return [record];
        }
    }

    private ImmutableDictionary<string, Entry> GetEntries(string kind) =>
        kinds.GetValueOrDefault(kind)?.Entries ?? ImmutableDictionary<string, Entry>.Empty;

    private void SetEntries(string kind, ImmutableDictionary<string, Entry> entries)
    {
        kinds[kind] = new(entries, revision + 1);
        Volatile.Write(ref revision, revision + 1);
    }

    private sealed class Entry(SiteRecord record, Func<SiteRecord, SiteRecord> rewrite)
    {
        private object? value;

        public SiteRecord Record => record;

        public T? Read<T>()
            where T : class => value as T ?? (T?)(value = rewrite(record).Read<T>());
    }

    private sealed class KindState(ImmutableDictionary<string, Entry> entries, long revision)
    {
        private object? values;

        public ImmutableDictionary<string, Entry> Entries => entries;

        public long Revision => revision;

        public IReadOnlyDictionary<string, T> List<T>()
            where T : class =>
            values as Dictionary<string, T>
            ?? (Dictionary<string, T>)(
                values = entries
                    .Where(entry => entry.Value.Record.Json is not null)
                    .ToDictionary(entry => entry.Key, entry => entry.Value.Read<T>()!, StringComparer.Ordinal)
            );
    }
}
