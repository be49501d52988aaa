using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Hosting.Backup;

/// <summary>Registers the parts of a service's backup.</summary>
public static class BackupRegistration
{
    /// <summary>Adds a part whose records are in a store.</summary>
    /// <param name="services">The services of the process.</param>
    /// <param name="service">Name of the service, see <see cref="BackupPart.Service"/>.</param>
    /// <param name="name">Name of the part.</param>
    /// <param name="read">Reads all records.</param>
    /// <param name="restore">Writes a record back, in place of an earlier state.</param>
    /// <param name="remove">Removes a record by its id, see <see cref="BackupPart.Remove"/>.</param>
    /// <param name="changes">For a part that grows with the archive.</param>
    public static void AddBackupPart<TStore, T>(
        this IServiceCollection services,
        string service,
        string name,
        Func<TStore, CancellationToken, IAsyncEnumerable<T>> read,
        Func<TStore, T, CancellationToken, Task> restore,
        Func<TStore, string, CancellationToken, Task>? remove = null,
        Func<TStore, IServiceProvider, BackupChanges<T>>? changes = null
    )
        where TStore : notnull
        where T : class =>
        services.AddSingleton<BackupPart>(provider =>
        {
            var store = provider.GetRequiredService<TStore>();
            return new BackupPart<T>(
                service,
                name,
                cancellation => read(store, cancellation),
                (record, cancellation) => restore(store, record, cancellation)
            )
            {
                Remove = remove is null ? null : (id, cancellation) => remove(store, id, cancellation),
                Changes = changes?.Invoke(store, provider),
            };
        });
}
