using Broadsheet.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

public sealed class ExitCodeTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    [Fact]
    public async Task A_background_service_that_fails_ends_the_process_with_exit_code_1()
    {
        var service = new FailingService();
        var run = Task.Run(() =>
            Startup.Run(
                () => CreateBuilder(service),
                app => app.Lifetime.ApplicationStarted.Register(service.Started.SetResult)
            )
        );

        Assert.Equal(1, await run.WaitAsync(TimeSpan.FromMinutes(1)));
        Assert.True(service.ExecuteTask?.IsFaulted);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private WebApplicationBuilder CreateBuilder(FailingService service)
    {
        var builder = ProcessDefaults.CreateBuilder(["--urls=http://127.0.0.1:0", $"--Data={folder}"]);
        builder.Logging.ClearProviders();
        builder.Services.AddHostedService(_ => service);
        return builder;
    }

    private sealed class FailingService : BackgroundService
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override async Task ExecuteAsync(CancellationToken stopping)
        {
            await Started.Task.WaitAsync(stopping);
            throw new InvalidOperationException("The test's service has failed.");
        }
    }
}
