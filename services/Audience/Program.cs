using Broadsheet.Api;
using Broadsheet.Audience;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, AudienceService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("audience")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new AudienceService()),
    app => app.UseDefaults().UseServiceToken().UseApi().MapModules()
);
