using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Storage;

if (CommandHelp.PrintIfRequested(args, StorageService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
    {
        var builder = ProcessDefaults.CreateBuilder(args).AddDefaults("storage").AddSite().RequireServiceToken();
        StorageService.Add(builder);
        builder.AddBus(StorageService.Consumers);
        return builder;
    },
    app => StorageService.Map(app.UseDefaults().UseServiceToken())
);
