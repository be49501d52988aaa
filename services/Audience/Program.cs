using Broadsheet.Api;
using Broadsheet.Audience;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Site;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, AudienceService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("audience")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new AudienceService()),
    app => app.UseDefaults().UseServiceToken().UseApi().MapModules()
);
