using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Hosting.Jobs;

/// <summary>Registers jobs with the <see cref="JobRunner"/>.</summary>
public static class JobRegistration
{
    /// <summary>Adds a job that others can ask for, to wake it.</summary>
    public static void AddJob<T>(this IServiceCollection services)
        where T : Job => services.AddSingleton<T>().AddSingleton<Job>(provider => provider.GetRequiredService<T>());

    /// <summary>Adds a job that is one method of a singleton, which is added too unless it is known.</summary>
    public static void AddJob<T>(
        this IServiceCollection services,
        JobSchedule schedule,
        Func<T, CancellationToken, Task> run
    )
        where T : class
    {
        if (typeof(T).IsClass)
            services.TryAddSingleton<T>();
        services.AddJob(provider => (schedule, stopping => run(provider.GetRequiredService<T>(), stopping)));
    }

    /// <summary>Adds a job whose schedule and method are made from services.</summary>
    public static void AddJob(
        this IServiceCollection services,
        Func<IServiceProvider, (JobSchedule Schedule, Func<CancellationToken, Task> Run)> create
    ) =>
        services.AddSingleton<Job>(provider =>
        {
            var (schedule, run) = create(provider);
            return new MethodJob(schedule, run);
        });

    private sealed class MethodJob(JobSchedule schedule, Func<CancellationToken, Task> run) : Job(schedule)
    {
        public override Task RunAsync(CancellationToken stopping) => run(stopping);
    }
}
