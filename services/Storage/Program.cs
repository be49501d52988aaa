using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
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
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("storage")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new StorageService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
