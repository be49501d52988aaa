using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Stores.People;

/// <summary>Registers the export and the erasure of people.</summary>
public static class PersonalDataRegistration
{
    /// <summary>Adds a <see cref="PersonEraser"/> under the name of a service that has accounts.</summary>
    public static void AddPersonEraser(this IHostApplicationBuilder builder, string service)
    {
        builder.Services.AddKeyedSingleton(service, (provider, _) =>
            ActivatorUtilities.CreateInstance<PersonEraser>(provider, service)
        );
        builder.Services.AddSingleton<Job>(GetEraser);
        builder.Services.AddSingleton<BackupPart>(provider =>
        {
            var eraser = GetEraser(provider);
            return new BackupPart<ErasedPerson>(
                service,
                ErasedPerson.Schema.Name,
                eraser.Records.ScanPagesAsync,
                (erased, _) => eraser.RestoreAsync(erased)
            );
        });
        builder.AddWarning($"{service} erasures", provider => GetEraser(provider).Warning);

        PersonEraser GetEraser(IServiceProvider provider) => provider.GetRequiredKeyedService<PersonEraser>(service);
    }

    /// <summary>
    /// Lets exports and erasures reach a collection. <c>AddDocuments</c> calls it. A process whose declarations have a
    /// gap does not start.
    /// </summary>
    public static void AddPersonalRecords<T>(
        this IServiceCollection services,
        string service,
        DocumentSchema<T> schema,
        Func<IServiceProvider, DocumentCollection<T>> open
    )
        where T : class, IDocument
    {
        if (schema.People.Count == 0)
        {
            if (schema.Holds?.HasFlag(HeldData.Person) == true && schema.RetentionReason is null)
                throw new StartException(
                    $"The collection {schema.Name} holds personal data. Give its schema People or a RetentionReason."
                );
            return;
        }

        services.AddSingleton(provider =>
        {
            var records = new PersonalRecords<T>(open(provider), provider.GetKeyedService<SqliteDatabase>(service));
            return new PersonalDataPart(service, schema.Name, records.ExportAsync, records.EraseAsync)
            {
                TransferAsync = records.TransferAsync,
            };
        });
        services.AddStartCheck(provider =>
        {
            var modules = provider.GetRequiredService<ModuleCatalog>();
            foreach (var kind in schema.People.Select(rule => rule.Kind).OfType<PersonKind>())
                if (!modules.ListKeepers(kind).Contains(service))
                    throw new StartException(
                        $"No erasure would reach the collection {schema.Name}. Add {kind} to people in its module.json."
                    );
        });
    }
}
