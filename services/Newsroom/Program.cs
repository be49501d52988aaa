using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Newsroom;
using Broadsheet.Newsroom.FirstRun;
using Broadsheet.Site;
using Broadsheet.Web;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, NewsroomService.About + LinkCommand.Help, LinkCommand.Name) is { } exitCode)
    return exitCode;
if (arguments.Words is [LinkCommand.Name, ..])
    return await LinkCommand.RunAsync(arguments);
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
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
