import { describe, expect, it } from 'vitest';
import {
  nodeMatches,
  parseConstraints,
  storedConstraints,
  type ConstraintNode,
} from './constraint.ts';

const NODE: ConstraintNode = {
  ID: 'abc',
  Spec: { Labels: { disk: 'ssd' }, Role: 'manager', Availability: 'active' },
  Description: {
    Hostname: 'node1',
    Platform: { Architecture: 'x86_64', OS: 'linux' },
    Resources: {},
    Engine: { EngineVersion: '20.10.24', Labels: { zone: 'a' }, Plugins: [] },
  },
  Status: { State: 'ready', Addr: '192.168.0.11' },
  Role: 'worker',
};

function check(expression: string, node = NODE): boolean | string {
  const parsed = parseConstraints([expression]);
  return 'error' in parsed ? parsed.error : nodeMatches(parsed.constraints, node);
}

describe('constraints', () => {
  it.each([
    ['node.id==abc', true],
    ['node.id == ABC', true],
    ['node.hostname!=node1', false],
    ['node.hostname==node1', true],
    // Values are compared as text, although they may contain pattern characters.
    ['node.hostname==node*', false],
    ['node.hostname!=node 1', true],
    // A role constraint is matched against the node's observed role, not its desired role.
    ['node.role==worker', true],
    ['Node.Role==Worker', true],
    ['node.labels.disk==ssd', true],
    ['node.labels.Disk==ssd', false],
    ['node.labels.gpu!=yes', true],
    ['node.labels.constructor!=yes', true],
    ['node.labels.!=ssd', false],
    ['engine.labels.!=a', false],
    ['my.own.node.labels.disk!=ssd', false],
    ['engine.labels.zone==a', true],
    ['node.platform.os==linux', true],
    ['node.platform.arch==x86_64', true],
    ['node.ip==192.168.0.11', true],
    ['node.ip==192.168.0.0/24', true],
    ['node.ip!=10.0.0.0/8', true],
    ['node.ip!=fd00::/8', true],
    ['node.ip==::1', false],
    ['node.ip==192.168.0.0/24/1', false],
    ['node.ip==nonsense', false],
    ['node.ip==192.168.0.12', false],
    ['node.ip!=192.168.0.11', false],
    ['node.ip==192.168.0.8/30', true],
    ['node.ip==192.168.0.8/31', false],
    ['node.ip==192.168.0.11/32', true],
    ['node.ip==10.0.0.0/0', true],
    ['node.ip==192.0.0.0/008', true],
    ['node.ip==::/0', false],
    ['node.ip!=fd00::1', true],
    // A value that Go can't parse as an address or a subnet matches no node, even with !=.
    ['node.ip!=nonsense', false],
    ['node.ip!=10.0.0.256', false],
    ['node.ip!=10.0.0.0/33', false],
    ['node.ip==192.168.000.011', false],
    ['node.ip!=1:2:3', false],
    ['node.ip!=fd00::/129', false],
    ['nosuch.thing==1', false],
    ['nosuch.thing!=1', false],
    ['node.id', 'constraint expected one operator from ==, !='],
    ['n==x', "key 'n' is invalid"],
    ['1node.id==x', "key '1node.id' is invalid"],
    ['node id==x', "key 'node id' is invalid"],
    ['node.id!=a==b', "key 'node.id!=a' is invalid"],
    ['node.id==', "value '' is invalid"],
    ['node.id==a>b', "value 'a>b' is invalid"],
  ])('%s', (expression, expected) => {
    expect(check(expression)).toBe(expected);
  });

  it('treat an engine without labels as one that lacks the label', () => {
    const Engine = { EngineVersion: '20.10.24', Plugins: [] };
    const plain: ConstraintNode = { ...NODE, Description: { ...NODE.Description, Engine } };
    expect(check('engine.labels.zone!=a', plain)).toBe(true);
  });

  it('place a node without an address in no subnet', () => {
    const joining: ConstraintNode = { ...NODE, Status: { State: 'unknown', Addr: '' } };
    expect(check('node.ip==0.0.0.0/0', joining)).toBe(false);
  });

  it.each([
    [['node.id==abc', 'node.role==worker'], true],
    [['node.id==abc', 'node.role==manager'], false],
    // The scheduler disables its filter for a list that it can't parse.
    [['node.role==manager', 'nonsense'], true],
    [undefined, true],
  ])('must all hold: %j', (expressions, expected) => {
    expect(nodeMatches(storedConstraints(expressions), NODE)).toBe(expected);
  });
});
