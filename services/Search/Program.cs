using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Search;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, SearchService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("search")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new SearchService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
