using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Newsroom;
using Broadsheet.Newsroom.FirstRun;
using Broadsheet.Site;
using Broadsheet.Web;

if (CommandHelp.PrintIfRequested(args, NewsroomService.About + LinkCommand.Help))
    return 0;
if (args is ["people", .. var command])
    return await LinkCommand.RunAsync(command);
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("newsroom")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new NewsroomService()),
    app =>
    {
        app.UseDefaults().UseServiceToken().SkipDefaultAuthentication();
        app.MapModules();
    }
);
