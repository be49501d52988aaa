using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, RenderingService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
    {
        var builder = ProcessDefaults.CreateBuilder(args).AddDefaults("rendering").AddSite().RequireServiceToken();
        RenderingService.Add(builder);
        builder.AddBus(RenderingService.Consumers);
        return builder;
    },
    app => RenderingService.Map(app.UseDefaults().UseServiceToken())
);
