using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Search;
using Broadsheet.Site;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, SearchService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("search")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new SearchService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
