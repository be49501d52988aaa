using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

public sealed class ConsumerNameTests
{
    [Fact]
    public void Consumer_names_are_unique_because_queues_are_named_after_them()
    {
        var consumers = ProductAssemblies
            .All.SelectMany(assembly => assembly.GetTypes())
            .Where(type =>
                type is { IsClass: true, IsAbstract: false }
                && type.GetInterfaces()
                    .Any(face =>
                        face.IsGenericType && face.GetGenericTypeDefinition() == typeof(MassTransit.IConsumer<>)
                    )
            )
            .Select(type => type.Name)
            .ToList();
        Assert.NotEmpty(consumers);
        Assert.Equal(consumers.Count, consumers.Distinct().Count());
    }
}
