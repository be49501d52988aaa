using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// Troubles between processes, planted one after the other: the doctor names each in a sentence with a remedy.
/// </summary>
[Collection("distributed with faults")]
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class DistributedDoctorTests(SiteWithOwnServers site)
{
    [Theory]
    [InlineData("rabbitmq", "has no working connection to the message broker.", "Start RabbitMQ")]
    [InlineData("mongodb", "storage cannot use its database: ", "Start MongoDB")]
    [InlineData("search", "The service search does not answer.", "Start it")]
    [InlineData("ingestion", "The API cannot tell the state of the site: ", "ingestion")]
    [InlineData("gateway", "Nothing answers at ", "Start the site")]
    public async Task An_absent_process_is_named(string program, string problem, string remedy)
    {
        await site[program].KillAsync();
        try
        {
            await Doctor.AssertSaysAsync(site, problem, remedy);
        }
        finally
        {
            await site[program].StartAsync();
        }
    }

    [Theory]
    [InlineData("rabbitmq", "has no working connection to the message broker.")]
    [InlineData("mongodb", "cannot use its database")]
    public async Task A_missing_server_is_one_problem(string program, string problem)
    {
        await site[program].KillAsync();
        try
        {
            await Doctor.AssertSaysAsync(site, problem, "Also affected: ");
            var (_, said) = await CommandLine.RunAsync(site, "doctor");
            Assert.Single(said.Split('\n'), line => line.Contains(problem, StringComparison.Ordinal));
            Assert.Contains(problem, (await CommandLine.RunAsync(site, "status")).Output);
            if (program != "mongodb")
                return;
            // The driver alone waits for longer than this.
            using var client = new HttpClient { Timeout = TimeSpan.FromSeconds(4) };
            foreach (var service in new[] { "ingestion", "storage" })
            {
                using var response = await client.GetAsync(new Uri(site.GetInternalAddress(service), "/health/ready"));
                Assert.Contains("\"status\":\"unhealthy\"", await response.Content.ReadAsStringAsync());
            }
        }
        finally
        {
            await site[program].StartAsync();
        }
    }

    [Theory]
    [InlineData("storage", "The service storage has another service token than ingestion.")]
    [InlineData("gateway", "The gateway has another service token than ingestion.")]
    public async Task A_different_service_token_is_named(string program, string problem)
    {
        await site[program].StopAsync();
        var different = site.AddInstance(program, "Services__Token", "another-token-than-all-others-0123456789");
        different.Launch();
        try
        {
            await Doctor.AssertSaysAsync(site, problem, "the same Services__Token");
        }
        finally
        {
            await different.StopAsync();
            await site.StartInstanceAsync(program);
        }
    }
}
