using Broadsheet.Gateway;
using Broadsheet.Gateway.Fast;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, GatewayService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
    {
        var builder = ProcessDefaults.CreateBuilder(args).AddDefaults("gateway").AddSite().RequireServiceToken();
        builder.UseInlineCompletions();
        GatewayService.Add(builder);
        builder.Services.AddHostedService(services => new MemoryTrimmer(
            services.GetRequiredService<TimeProvider>(),
            bound: 0
        ));
        builder.AddBus(GatewayService.Consumers);
        return builder;
    },
    app => GatewayService.Map(app.UseDefaults())
);
