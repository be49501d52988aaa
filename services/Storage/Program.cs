using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Site;
using Broadsheet.Storage;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, StorageService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("storage")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new StorageService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
